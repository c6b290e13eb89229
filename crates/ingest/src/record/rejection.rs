//! The reasons why a row is not loaded.
//!
//! A row that is wrong or late is quarantined. Any other row that is not loaded is dropped by rule.
//! docs/mapping.md explains each reason.

use serde::{Deserialize, Serialize};

/// Why a row is not in the vault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Reason {
    /// The subscriber id is empty.
    NullId,
    /// The id is a number of which a spreadsheet lost the last digits.
    RoundedId,
    /// The account has more SIMs than one person can have.
    CrowdedAccount,
    /// Holders of one account who were born in different years: a placeholder, or users who are not holders.
    SeveralHolders,
    /// The subscriber's account does not belong to a single person, or the number was rounded.
    CrowdedSubscriber,
    /// No customer record has this subscriber.
    UnknownSubscriber,
    /// The subscriber is known and excluded: objected, a child, a machine.
    ExcludedSubscriber,
    /// The instant cannot be read.
    BadTime,
    /// The instant lies outside the period.
    OutsidePeriod,
    /// The number was nobody's on that day: between two contracts.
    NoContract,
    /// No customer record, and from a network abroad.
    VisitorFromAbroad,
    /// The day was sealed by an earlier batch.
    LateRow,
    /// The day is outside this load: another day is being replaced, or this day's own month also reads the file.
    OtherDay,
    /// The day's rows were replaced after this row was quarantined.
    ReplacedDay,
    /// No topology has this cell.
    UnknownCell,
    /// The cell was not deployed there on that day.
    CellNotValid,
    /// The topology has the cell at an impossible location.
    MisplacedCell,
    /// A place cannot be read or is not on the globe.
    BadPlace,
    /// A place of latitude 0 and longitude 0: what an empty value becomes on its way.
    ZeroPlace,
    /// A place that is in the geography once latitude and longitude are swapped.
    SwappedPlace,
    /// A cell in no zone, and over 50 km from the nearest.
    OutsideGeography,
    /// The cell is at two places on one day: an id that several areas use.
    AmbiguousCell,
    /// An azimuth or a beam width outside 0 to 360 degrees.
    BadAngle,
    /// A place that reaches less than 10 m, or more than 100 km.
    BadRadius,
    /// The cell covers a place where nobody is to be counted.
    SensitivePlace,
    /// In the same second at places over 10 km apart.
    SameTimeElsewhere,
    /// Away over 10 km and back at over 55 m/s.
    SuspiciousJump,
    /// A column outside the schema contract has a value.
    OffContract,
    /// The same row again.
    Duplicate,
    /// A newer row of the same number describes its user differently.
    Superseded,
    /// The number has a contract of another account on the same days: both accounts belong to one person.
    TwoAccounts,
    /// The host carries a path or a query.
    HostWithPath,
    /// The host is not the name of a site.
    BadHost,
    /// The record shows no host: its name was encrypted. What is stored is that there was one.
    HostNotVisible,
    /// The host serves advertising, measurement or files for other sites' pages.
    ThirdPartyHost,
    /// Devices call the host by themselves.
    BackgroundHost,
    /// Another page or app called the listed site, or the phone did so by itself.
    NotUsed,
    /// The record reaches no floor of duration or bytes.
    ShortRecord,
    /// The record is too short for an hour in which most devices are idle.
    BackgroundHour,
    /// The site is not on the public list.
    UnlistedSite,
    /// The site is on the list as sensitive.
    SensitiveSite,
    /// The person did not consent.
    NoConsent,
    /// A line of a list of objections that says that somebody does not object.
    NoObjection,
    /// No zone of the geography has this code.
    UnknownZone,
    /// No country has this code.
    UnknownCountry,
    /// Not a number of people, or not a known age band.
    BadCount,
    /// Residents under 18.
    UnderAge,
    /// A value is there and cannot be read.
    UnreadableValue,
    /// A line with the wrong number of fields, or without an object.
    MalformedRow,
    /// A line without any value.
    EmptyRow,
    /// An earlier row puts the postcode in another zone.
    TwoZones,
    /// A birth after the month that is loaded.
    BornLater,
    /// An end before the beginning, or before there were mobile phones.
    EndsTooEarly,
    /// A postcode of a national list that lies outside the geography.
    PostcodeElsewhere,
    /// A zone of a census, a mast or an event at one that lies beside a regional geography.
    Elsewhere,
}

impl Reason {
    /// All, in the order of reports.
    pub const ALL: [Self; 55] = [
        Self::NullId,
        Self::RoundedId,
        Self::CrowdedAccount,
        Self::SeveralHolders,
        Self::CrowdedSubscriber,
        Self::UnknownSubscriber,
        Self::ExcludedSubscriber,
        Self::NoContract,
        Self::VisitorFromAbroad,
        Self::BadTime,
        Self::OutsidePeriod,
        Self::LateRow,
        Self::OtherDay,
        Self::ReplacedDay,
        Self::UnknownCell,
        Self::CellNotValid,
        Self::MisplacedCell,
        Self::BadPlace,
        Self::ZeroPlace,
        Self::SwappedPlace,
        Self::OutsideGeography,
        Self::AmbiguousCell,
        Self::BadAngle,
        Self::BadRadius,
        Self::SensitivePlace,
        Self::SameTimeElsewhere,
        Self::SuspiciousJump,
        Self::OffContract,
        Self::Duplicate,
        Self::Superseded,
        Self::TwoAccounts,
        Self::HostWithPath,
        Self::BadHost,
        Self::HostNotVisible,
        Self::ThirdPartyHost,
        Self::BackgroundHost,
        Self::NotUsed,
        Self::ShortRecord,
        Self::BackgroundHour,
        Self::UnlistedSite,
        Self::SensitiveSite,
        Self::NoConsent,
        Self::NoObjection,
        Self::UnknownZone,
        Self::UnknownCountry,
        Self::BadCount,
        Self::UnderAge,
        Self::UnreadableValue,
        Self::MalformedRow,
        Self::EmptyRow,
        Self::TwoZones,
        Self::BornLater,
        Self::EndsTooEarly,
        Self::PostcodeElsewhere,
        Self::Elsewhere,
    ];

    /// Why an event has no place though it names a cell.
    pub const PLACELESS: [Self; 4] =
        [Self::UnknownCell, Self::CellNotValid, Self::MisplacedCell, Self::AmbiguousCell];

    /// Its name in reports.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::NullId => "null_id",
            Self::RoundedId => "rounded_id",
            Self::CrowdedAccount => "crowded_account",
            Self::SeveralHolders => "several_holders",
            Self::CrowdedSubscriber => "crowded_subscriber",
            Self::UnknownSubscriber => "unknown_subscriber",
            Self::ExcludedSubscriber => "excluded_subscriber",
            Self::BadTime => "bad_time",
            Self::OutsidePeriod => "outside_period",
            Self::NoContract => "no_contract",
            Self::VisitorFromAbroad => "visitor_from_abroad",
            Self::LateRow => "late_row",
            Self::OtherDay => "other_day",
            Self::ReplacedDay => "replaced_day",
            Self::UnknownCell => "unknown_cell",
            Self::CellNotValid => "cell_not_valid",
            Self::MisplacedCell => "misplaced_cell",
            Self::BadPlace => "bad_place",
            Self::ZeroPlace => "zero_coordinates",
            Self::SwappedPlace => "swapped_coordinates",
            Self::OutsideGeography => "outside_geography",
            Self::AmbiguousCell => "ambiguous_cell",
            Self::BadAngle => "bad_angle",
            Self::BadRadius => "bad_radius",
            Self::SensitivePlace => "sensitive_place",
            Self::SameTimeElsewhere => "same_time_elsewhere",
            Self::SuspiciousJump => "suspicious_jump",
            Self::OffContract => "off_contract",
            Self::Duplicate => "duplicate",
            Self::Superseded => "superseded",
            Self::TwoAccounts => "two_accounts",
            Self::HostWithPath => "host_with_path",
            Self::BadHost => "bad_host",
            Self::HostNotVisible => "host_not_visible",
            Self::ThirdPartyHost => "third_party_host",
            Self::BackgroundHost => "background_host",
            Self::NotUsed => "not_used",
            Self::ShortRecord => "short_record",
            Self::BackgroundHour => "background_hour",
            Self::UnlistedSite => "unlisted_site",
            Self::SensitiveSite => "sensitive_site",
            Self::NoConsent => "no_consent",
            Self::NoObjection => "no_objection",
            Self::UnknownZone => "unknown_zone",
            Self::PostcodeElsewhere => "postcode_elsewhere",
            Self::Elsewhere => "elsewhere",
            Self::UnknownCountry => "unknown_country",
            Self::BadCount => "bad_count",
            Self::UnderAge => "under_age",
            Self::UnreadableValue => "unreadable_value",
            Self::MalformedRow => "malformed_row",
            Self::EmptyRow => "empty_row",
            Self::TwoZones => "two_zones",
            Self::BornLater => "born_later",
            Self::EndsTooEarly => "ends_too_early",
        }
    }

    /// Whether the row is wrong, and so quarantined; the others are dropped by rule.
    #[must_use]
    pub const fn is_quarantined(self) -> bool {
        !matches!(
            self,
            Self::ExcludedSubscriber
                | Self::NoContract
                | Self::VisitorFromAbroad
                | Self::LateRow
                | Self::OtherDay
                | Self::ReplacedDay
                | Self::SensitivePlace
                | Self::SameTimeElsewhere
                | Self::SuspiciousJump
                | Self::OffContract
                | Self::Duplicate
                | Self::Superseded
                | Self::TwoAccounts
                | Self::HostNotVisible
                | Self::ThirdPartyHost
                | Self::BackgroundHost
                | Self::NotUsed
                | Self::ShortRecord
                | Self::BackgroundHour
                | Self::UnlistedSite
                | Self::SensitiveSite
                | Self::NoConsent
                | Self::NoObjection
                | Self::UnderAge
                | Self::EmptyRow
                | Self::PostcodeElsewhere
                | Self::TwoZones
                | Self::Elsewhere
        )
    }

    /// Whether the row may be loaded later: after a correction, or into the next period.
    #[must_use]
    pub const fn waits(self) -> bool {
        self.is_quarantined() || matches!(self, Self::LateRow)
    }

    /// The column that shows it.
    #[must_use]
    pub const fn column(self) -> &'static str {
        match self {
            Self::NullId | Self::RoundedId | Self::CrowdedSubscriber | Self::UnknownSubscriber => {
                "subscriber_id"
            }
            Self::CrowdedAccount | Self::SeveralHolders => "account_id",
            Self::BadTime | Self::OutsidePeriod => "time",
            Self::UnknownCell | Self::CellNotValid | Self::MisplacedCell | Self::AmbiguousCell => {
                "cell_id"
            }
            Self::BadPlace | Self::ZeroPlace | Self::SwappedPlace | Self::OutsideGeography => {
                "latitude, longitude"
            }
            Self::HostWithPath | Self::BadHost => "host",
            Self::UnknownCountry => "mcc",
            Self::BadCount => "people, age_band",
            Self::BornLater => "birth_year",
            Self::BadAngle => "azimuth_angle, horizontal_beam_width",
            Self::BadRadius => "radius_m",
            Self::TwoZones => "postcode",
            Self::EndsTooEarly => "start and end",
            _ => "",
        }
    }
}
