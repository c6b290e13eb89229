//! The public facts that an operator brings: its network, its zones, the census and the calendar.

pub(super) mod calendar;
pub mod facts;
#[doc(hidden)]
pub mod home_source;
#[doc(hidden)]
pub mod list_history;
pub mod masts;
pub mod names;
pub mod outages;
pub mod own_zones;
pub mod places;
pub mod population;
pub(super) mod site_lists;
#[doc(hidden)]
pub mod topology;
pub mod zones;
