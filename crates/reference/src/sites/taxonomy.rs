//! Trees of categories: the IAB Content Taxonomy, or an operator's own.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::pack;

/// Medical Health, Politics, Religion & Spirituality, and Sensitive Topics: the IAB categories about the special
/// categories of GDPR Article 9.
const SENSITIVE: [&str; 4] = ["286", "386", "453", "v9i3On"];

/// A category of a tree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Category {
    /// What tables call it.
    pub name: String,
    /// The key of the category that it is part of; none at the top.
    pub parent: Option<String>,
    /// Its id in the IAB Content Taxonomy, if it has one.
    pub iab_code: Option<String>,
}

/// Categories by their keys. Every parent exists, and no category is part of itself.
#[derive(Clone, Debug, Default)]
pub struct Taxonomy(BTreeMap<String, Category>);

/// Categories that form no tree.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum TaxonomyError {
    /// These keys each have the next as their parent, and the last is the first.
    #[error("the categories form a cycle: {}", .0.join(" > "))]
    Cycle(Vec<String>),
    /// A parent has no line.
    #[error("the parent `{parent}` of `{category}` is not a category")]
    NoParent {
        /// The key of the category.
        category: String,
        /// The key that it names.
        parent: String,
    },
}

static IAB: LazyLock<Taxonomy> = LazyLock::new(|| {
    let category = |line: &str| {
        let (id, rest) = line.split_once('\t')?;
        let (parent, name) = rest.split_once('\t')?;
        let parent = (!parent.is_empty()).then(|| parent.to_owned());
        let iab_code = Some(id.to_owned());
        Some((id.to_owned(), Category { name: name.to_owned(), parent, iab_code }))
    };
    Taxonomy::new(pack::IAB.lines().filter_map(category).collect()).unwrap_or_default()
});

impl Taxonomy {
    /// The IAB Content Taxonomy 3.1, by id.
    #[must_use]
    pub fn iab() -> &'static Self {
        &IAB
    }

    /// The tree of these categories.
    ///
    /// # Errors
    /// [`TaxonomyError`] for the first cycle or unknown parent.
    pub fn new(categories: BTreeMap<String, Category>) -> Result<Self, TaxonomyError> {
        // The walk in which each category was first reached: a walk that meets an earlier one ends at the top too.
        let mut reached = BTreeMap::new();
        for (walk, start) in categories.keys().enumerate() {
            let (mut path, mut at) = (Vec::new(), Some(start));
            while let Some(key) = at {
                match reached.get(key) {
                    Some(earlier) if *earlier < walk => break,
                    Some(_) => {
                        let cycle = path.into_iter().skip_while(|it| *it != key).chain([key]);
                        return Err(TaxonomyError::Cycle(cycle.cloned().collect()));
                    }
                    None => reached.insert(key, walk),
                };
                path.push(key);
                at = categories.get(key).and_then(|it| it.parent.as_ref());
                if let Some(parent) = at.filter(|it| !categories.contains_key(*it)) {
                    let (category, parent) = (key.clone(), parent.clone());
                    return Err(TaxonomyError::NoParent { category, parent });
                }
            }
        }
        Ok(Self(categories))
    }

    /// A category and those above it, the top first; empty for an unknown key.
    #[must_use]
    pub fn path(&self, key: &str) -> Vec<&Category> {
        let upwards = std::iter::successors(self.0.get(key), |it| self.0.get(it.parent.as_ref()?));
        let mut path: Vec<&Category> = upwards.collect();
        path.reverse();
        path
    }

    /// The key of the category with this name.
    #[must_use]
    pub fn key_of(&self, name: &str) -> Option<&str> {
        self.0.iter().find(|it| it.1.name == name).map(|it| it.0.as_str())
    }

    /// Whether a category, or one above it, has an IAB code about health, politics, religion or sensitive topics.
    #[must_use]
    pub fn is_sensitive(&self, key: &str) -> bool {
        let mut codes = self.path(key).into_iter().filter_map(|it| it.iab_code.as_deref());
        codes.any(|code| {
            let top = Self::iab().path(code).first().and_then(|it| it.iab_code.as_deref());
            top.is_some_and(|it| SENSITIVE.contains(&it))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_iab_taxonomy_has_37_tops_and_knows_what_is_sensitive() {
        let iab = Taxonomy::iab();
        let tops = iab.0.values().filter(|it| it.parent.is_none());
        assert_eq!((iab.0.len(), tops.count()), (704, 37));
        let names: Vec<&str> = iab.path("179").iter().map(|it| it.name.as_str()).collect();
        assert_eq!(names, ["Attractions", "Bars & Restaurants"]);
        let is_sensitive = |name: &str| iab.is_sensitive(iab.key_of(name).unwrap());
        assert!(
            ["Diabetes", "Elections", "Islam", "Sensitive Topics"].into_iter().all(is_sensitive)
        );
        assert!(!is_sensitive("Shopping") && iab.path("none").is_empty());
    }

    #[test]
    fn categories_that_form_no_tree_are_named() {
        let check = |pairs: &[(&str, &str)], expected: &str| {
            let category = |&(name, parent): &(&str, &str)| {
                let parent = (!parent.is_empty()).then(|| parent.to_owned());
                (name.to_owned(), Category { name: name.to_owned(), parent, iab_code: None })
            };
            let found = Taxonomy::new(pairs.iter().map(category).collect());
            assert_eq!(found.err().map_or_default(|it| it.to_string()), expected);
        };
        check(&[("a", "c"), ("b", "c"), ("c", "")], "");
        check(&[("a", "a")], "the categories form a cycle: a > a");
        check(&[("a", "b"), ("b", "c"), ("c", "b")], "the categories form a cycle: b > c > b");
        check(&[("a", ""), ("b", "z")], "the parent `z` of `b` is not a category");
    }
}
