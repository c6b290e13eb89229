//! How values that are made from texts pass to the workers of a cluster: as these texts, which are read again there.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use jiff::tz::TimeZone;
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use vault::clock::time_zone;

use crate::mapping::{Mapping, Origin};
use crate::record::schema::Class;
use crate::store::Beside;

impl Serialize for Mapping {
    fn serialize<S: Serializer>(&self, out: S) -> Result<S::Ok, S::Error> {
        (&self.path, &self.origin).serialize(out)
    }
}

impl<'de> Deserialize<'de> for Mapping {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let (path, Origin { text, home, beside: [constants, names], columns }) =
            <(PathBuf, Origin)>::deserialize(from)?;
        let home = home.map_or(Ok(TimeZone::UTC), |it| time_zone(&it)).map_err(D::Error::custom)?;
        let own = Arc::new(Self::parse(&text, &path, &home).map_err(D::Error::custom)?);
        Ok(Arc::unwrap_or_clone(own.beside(&Beside {
            constants,
            names,
            columns,
            ..Beside::default()
        })))
    }
}

/// Reads a map by the names of canonical columns.
///
/// # Errors
/// For another name.
pub fn by_column<'de, D: Deserializer<'de>, T: Deserialize<'de>>(
    from: D,
) -> Result<BTreeMap<&'static str, T>, D::Error> {
    let known = |(name, value): (String, T)| {
        let column = Class::ALL.into_iter().find_map(|it| it.column(&name));
        Ok((column.ok_or_else(|| D::Error::custom("no such column"))?.name, value))
    };
    BTreeMap::<String, T>::deserialize(from)?.into_iter().map(known).collect()
}

/// A list of sites, as the text that the vault keeps of it.
pub mod sites {
    use reference::SiteList;

    use super::{Arc, Deserialize, Deserializer, Error, Serialize, Serializer};

    pub fn serialize<S: Serializer>(sites: &SiteList, out: S) -> Result<S::Ok, S::Error> {
        sites.to_csv().serialize(out)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Arc<SiteList>, D::Error> {
        SiteList::from_csv(&String::deserialize(from)?).map(Arc::new).map_err(D::Error::custom)
    }
}
