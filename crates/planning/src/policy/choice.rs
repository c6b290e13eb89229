//! Adds a product to a policy or removes one, and keeps every other line and comment.

use std::fs;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use support::replace_file;
use toml_edit::{DocumentMut, value};

use super::{Importance, Policy, PolicyText};
use crate::product;

const MAIN: &str = "policy.toml";

/// A policy that is checked and not yet written.
#[derive(Debug)]
pub struct Draft {
    /// The policy as it would be.
    pub policy: Policy,
    /// The files that change; `policy.toml` is the last.
    files: Vec<PolicyText>,
}

impl Draft {
    /// Writes the changed files into the policy's folder.
    ///
    /// # Errors
    /// A fault when one cannot be written; the policy is then as before.
    pub fn write(&self, folder: &Path) -> Result<()> {
        self.files.iter().try_for_each(|it| replace(&folder.join(&it.name), &it.text))
    }
}

/// Replaces a file at once.
pub(super) fn replace(path: &Path, text: &str) -> Result<()> {
    replace_file(path, text).map_err(|cause| io_error("write", path, &cause))
}

fn parsed(text: &str, path: &Path) -> Result<DocumentMut> {
    text.parse().map_err(|cause: toml_edit::TomlError| {
        Error::policy(Code::P06, cause.message()).at(path.display())
    })
}

impl Policy {
    /// The policy of `folder` with a product, or with another importance of it.
    ///
    /// An edited file stays as it is. A missing one, or a default one whose prices do not fit or which gets an importance,
    /// becomes the default file without prices.
    ///
    /// # Errors
    /// `P03` for an unknown product, one that is listed already, or the importance of one with prices; as [`Self::read`].
    pub fn with(&self, folder: &Path, name: &str, importance: Option<Importance>) -> Result<Draft> {
        let (product, is_listed) = (product::named(name)?, self.product(name).is_ok());
        if is_listed && importance.is_none() {
            return Err(Error::policy(Code::P03, format!("the policy has `{name}` already"))
                .remedy("to give it more or less of the budget, add --importance"));
        }
        let (mut main, file) = (self.document(folder)?, format!("{name}.toml"));
        if !is_listed {
            main["products"][name] = value(&file);
        }
        if let Some(importance) = importance {
            if !main.contains_key("importance") {
                // The comments at the end of the file are products that an operator may switch on, so they stay in their table.
                let mut table = toml_edit::Table::new();
                let comments = main.trailing().as_str().unwrap_or_default();
                table.decor_mut().set_prefix(format!("{comments}\n"));
                main.set_trailing("");
                main["importance"] = table.into();
            }
            main["importance"][name] = value(importance.get());
        }
        let main = PolicyText { name: MAIN.to_owned(), text: main.to_string() };
        let path = folder.join(&file);
        let is_default = fs::read_to_string(&path).is_ok_and(|it| it == product.template);
        let unpriced = PolicyText { name: file, text: product.catalogue.to_owned() };
        let drafted = if !is_listed && !path.exists() || is_default && importance.is_some() {
            self.draft(folder, vec![unpriced, main])
        } else {
            match self.draft(folder, vec![main.clone()]) {
                Err(cause) if is_default && cause.code() == Code::P02 => {
                    self.draft(folder, vec![unpriced, main])
                }
                drafted => drafted,
            }
        }?;
        if importance.is_some() && !drafted.policy.product(name)?.is_allocated() {
            return Err(Error::policy(
                Code::P03,
                format!("{name} has prices of its own, so importance does not apply"),
            )
            .remedy("change them with `quorate policy fit`; or remove the product, delete its file and add it again; nothing was written"));
        }
        Ok(drafted)
    }

    /// The policy of `folder` with a product that is confined to these districts; its file is otherwise left as it is.
    ///
    /// # Errors
    /// `P03` for an unknown product, and for one that cannot be confined; as [`Self::read`].
    #[doc(hidden)]
    pub fn with_places(&self, folder: &Path, name: &str, places: &[String]) -> Result<Draft> {
        let (product, mut main) = (product::named(name)?, self.document(folder)?);
        let listed = main.get("products").and_then(|products| products.get(name)?.as_str());
        let file = listed.map_or_else(|| format!("{name}.toml"), str::to_owned);
        let path = folder.join(&file);
        let text = match fs::read_to_string(&path) {
            Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => {
                product.catalogue.to_owned()
            }
            text => text.map_err(|cause| io_error("read", &path, &cause))?,
        };
        let mut document = parsed(&text, &path)?;
        document["places"] = value(places.iter().collect::<toml_edit::Array>());
        main["products"][name] = value(&file);
        let texts = [(file, document), (MAIN.to_owned(), main)];
        self.draft(
            folder,
            texts.map(|(name, text)| PolicyText { name, text: text.to_string() }).into(),
        )
    }

    /// The policy of `folder` without a product, whose file stays.
    ///
    /// # Errors
    /// `P03` for a product that it does not list; as [`Self::read`].
    pub fn without(&self, folder: &Path, name: &str) -> Result<Draft> {
        self.product(name)?;
        let mut main = self.document(folder)?;
        main["products"].as_table_like_mut().map(|it| it.remove(name));
        self.draft(folder, vec![PolicyText { name: MAIN.to_owned(), text: main.to_string() }])
    }

    pub(super) fn document(&self, folder: &Path) -> Result<DocumentMut> {
        let text = self.files.first().map_or("", |it| it.text.as_str());
        parsed(text, &folder.join(MAIN))
    }

    pub(super) fn draft(&self, folder: &Path, files: Vec<PolicyText>) -> Result<Draft> {
        let policy = Self::read_with(folder, &self.geography, &files)?;
        Ok(Draft {
            policy: Self { sites: self.sites.clone(), zones: self.zones.clone(), ..policy },
            files,
        })
    }
}
