//! Public lists whose columns have the names of docs/mapping.md.

use reference::Level;

use super::Draft;
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::plain;
use crate::record::schema::{Class, Column};

impl Draft {
    /// The column that has exactly the documented name.
    pub(super) fn as_documented(&self, column: &Column) -> Option<&Profile> {
        self.columns.iter().find(|it| plain(&it.name) == plain(column.name))
    }

    /// The public list of which the file has every mandatory column.
    ///
    /// Columns that other files have too do not suffice: then the file's name, a radius or the words of levels must
    /// confirm it.
    pub(super) fn documented(&self) -> Option<Class> {
        let file = self.paths.first().map_or_default(|it| plain(&super::name(it)));
        let named = |class: Class, name| class.column(name).and_then(|it| self.as_documented(it));
        let lacks = |name| Class::Events.column(name).and_then(|it| self.find(it)).is_none();
        let is_level = |word: &str| Level::ALL.iter().any(|it| it.name() == word.to_lowercase());
        let is_said = |class: Class| match class {
            Class::Zones => named(class, "level").is_some_and(|it| it.all(is_level)),
            Class::Names => file.contains("names"),
            Class::Outages => file.contains("outage"),
            Class::Coverage => file.contains("coverage") && named(class, "share").is_some(),
            Class::Holidays => file.contains("holiday"),
            Class::SensitivePlaces => {
                file.contains("sensitive") || named(class, "radius_m").is_some() && lacks("cell_id")
            }
            _ => class.is_reference() && lacks("subscriber_id"),
        };
        Class::ALL.into_iter().filter(|it| is_said(*it)).find(|class| {
            class.columns().iter().all(|it| !it.mandatory || self.as_documented(it).is_some())
        })
    }
}
