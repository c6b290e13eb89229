//! The policy under test, as the simulated instance gets it.
//!
//! Floor, budgets, tables and bounds stay as they are. What needs the operator's people, places or days is removed:
//! approvals, the need for evidence, the areas covered, lower prices for large groups, and the fewest days of a release.

use privacy::Rho;
use toml::{Table, Value};

use crate::error::LabError;

const MAIN: &str = "policy.toml";

/// The files of a policy: each name below the policy's folder, with its text.
#[derive(Clone, Debug)]
pub struct PolicyFiles(pub Vec<(String, String)>);

impl PolicyFiles {
    pub(super) fn text(&self, name: &str) -> Result<String, LabError> {
        let found = self.0.iter().find(|it| it.0 == name).map(|it| it.1.clone());
        found.ok_or_else(|| LabError::Engine(format!("the policy has no file {name}")))
    }
}

/// A policy whose products can be chosen.
pub(crate) struct Policy {
    main: Table,
    products: Vec<(String, Table)>,
    /// What a month may cost each person.
    pub cap: Rho,
    /// What of that questions may cost.
    pub reserve: Rho,
}

impl Policy {
    pub(super) fn read(text: impl Fn(&str) -> Result<String, LabError>) -> Result<Self, LabError> {
        let mut main = parse(&text(MAIN)?)?;
        for key in ["approval", "evidence", "coverage"] {
            main.remove(key);
        }
        // An attacker takes the most accurate answer that a default question can get.
        main.get_mut("questions")
            .and_then(Value::as_table_mut)
            .and_then(|it| it.remove("within_percent"));
        let listed = main.get("products").and_then(Value::as_table).into_iter().flatten();
        let product = |(name, file): (&String, &Value)| {
            let mut own = parse(&text(file.as_str().unwrap_or_default())?)?;
            own.retain(|key, _| !["days", "days_at_least"].contains(&key));
            Ok::<_, LabError>((name.clone(), own))
        };
        let products = listed.map(product).collect::<Result<_, _>>()?;
        let rho = |key: &str| {
            let text = main.get(key).and_then(|it| it.get("rho")).and_then(Value::as_str);
            text.unwrap_or_default().parse::<Rho>()
        };
        Ok(Self { cap: rho("caps")?, reserve: rho("reserve")?, main, products })
    }

    /// The names of its products.
    pub fn products(&self) -> impl Iterator<Item = String> {
        self.products.iter().map(|it| it.0.clone())
    }

    /// Its files with the wanted products alone, on their calendar or every month.
    pub(super) fn files(
        &self,
        is_wanted: impl Fn(&str) -> bool,
        on_calendar: bool,
    ) -> Vec<(String, String)> {
        let (mut main, mut listed, mut files) = (self.main.clone(), Table::new(), Vec::new());
        for (name, product) in self.products.iter().filter(|it| is_wanted(&it.0)) {
            let (file, mut product) = (format!("{name}.toml"), product.clone());
            product.retain(|key, _| on_calendar || !["every", "starts"].contains(&key));
            listed.insert(name.clone(), file.as_str().into());
            files.push((file, product.to_string()));
        }
        if let Some(importance) = main.get_mut("importance").and_then(Value::as_table_mut) {
            importance.retain(|name, _| listed.contains_key(name));
        }
        // One month is played, and a product that is measured every month may not fit into a year.
        main.remove("caps_year");
        main.insert("products".to_owned(), listed.into());
        files.push((MAIN.to_owned(), main.to_string()));
        files
    }
}

pub(super) fn parse(text: &str) -> Result<Table, LabError> {
    text.parse().map_err(|cause: toml::de::Error| LabError::Engine(cause.to_string()))
}
