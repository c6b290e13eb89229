//! What one row of a customer file says about permissions. It counts whatever else is wrong with the row.

use publication::Period;
use vault::exclusions::{Contract, day_number, month_number};

use crate::mapping::Mapping;
use crate::readers::rows::{Chunk, flag_of, text_of, value_of};
use crate::record::calendar::FIRST_PHONES;
use crate::record::fields::customers::{
    ACCOUNT_ID, CONSENT_VAS, END_DATE, OPT_OUT, SIM_ROLE, START_DATE, SUBSCRIBER_ID, USER_IS_HOLDER,
};
use crate::record::subscriber_id::{IdReader, SubscriberId};

/// A row with its raw ids.
pub struct CustomerRow<'chunk> {
    pub number: SubscriberId<'chunk>,
    /// The account, if the number's user holds it.
    pub account: Option<SubscriberId<'chunk>>,
    pub contract: Contract,
    /// Whether the user objects; `None` if the row does not say.
    pub objects: Option<bool>,
    /// The same of consent.
    pub consents: Option<bool>,
    pub is_phone: bool,
}

impl<'chunk> CustomerRow<'chunk> {
    /// Reads a row; `None` if it has no number.
    pub fn read(
        chunk: &'chunk Chunk,
        row: usize,
        ids: &IdReader,
        mapping: &Mapping,
    ) -> Option<Self> {
        let is_holder = flag_of(chunk.flag(USER_IS_HOLDER), row) != Some(false);
        let account = text_of(chunk.text(ACCOUNT_ID), row)
            .filter(|account| is_holder && !mapping.accounts.is_none(account));
        let role = text_of(chunk.text(SIM_ROLE), row);
        Some(Self {
            number: ids.read(text_of(chunk.text(SUBSCRIBER_ID), row)).ok()?,
            account: ids.account(account).ok().flatten(),
            contract: contract(chunk, row),
            objects: flag_of(chunk.flag(OPT_OUT), row),
            consents: flag_of(chunk.flag(CONSENT_VAS), row),
            is_phone: role.is_some_and(|role| role.eq_ignore_ascii_case("phone")),
        })
    }
}

/// The days of a row's contract. Dates that cannot be right stand for all days, so that they hide no objection.
pub fn contract(chunk: &Chunk, row: usize) -> Contract {
    let first_day = value_of(chunk.day(START_DATE), row).unwrap_or(Contract::ALWAYS.first_day);
    let last_day = value_of(chunk.day(END_DATE), row).unwrap_or(Contract::ALWAYS.last_day);
    if last_day < first_day.max(FIRST_PHONES) {
        return Contract::ALWAYS;
    }
    Contract { first_day, last_day }
}

/// The days of a month.
pub fn days_of_month(month: Period) -> Contract {
    let last_day = day_number(month.first_day().last_of_month());
    Contract { first_day: month_number(month), last_day }
}
