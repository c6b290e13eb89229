//! What the name of a column of ids says that they identify: people or records.

use super::words::{self, plain};
use crate::record::id_patterns::Heading;

/// Names for a person or a phone, beside those that are proposed as the subscriber.
const OF_PEOPLE: &str = "person customer device visitor caller sim imei pseudonym uid";

/// Names for a row. pandas calls a nameless index `Unnamed: 0` in CSV, and `__index_level_0__` in Parquet.
const OF_RECORDS: &str = "row record rec event cdr call request session transaction seq sequence \
    index idx offset unnamed0 indexlevel0";

/// What may follow such a name.
const ENDINGS: [&str; 9] = ["", "id", "no", "nr", "num", "number", "key", "uuid", "hash"];

/// What a column of this name identifies.
pub fn heading_of(name: &str) -> Heading {
    let plain_name = plain(name);
    let is_of_account = words::names("account_id").any(|known| known == plain_name);
    if is_one_of(OF_RECORDS, name) {
        Heading::Records
    } else if is_of_one_person(name) || is_of_account || words::is_of_network(name) {
        Heading::People
    } else {
        Heading::Unknown
    }
}

/// Whether the whole name stands for a person or a phone: `imsi`, but not `subscriber_type`.
pub fn is_of_one_person(name: &str) -> bool {
    let own = plain(name);
    let is_person = |rest: &str| is_one_of(OF_PEOPLE, rest) || ENDINGS.contains(&rest);
    // `IMSI_Caller`, `msisdn_hash`
    let mut rests = ["imsi", "msisdn"]
        .into_iter()
        .filter_map(|id| own.strip_prefix(id).or(own.strip_suffix(id)));
    rests.any(is_person)
        || is_one_of(OF_PEOPLE, name)
        || words::names("subscriber_id").any(|it| it == own)
}

fn is_one_of(stems: &str, name: &str) -> bool {
    let name = plain(name);
    stems.split(' ').filter_map(|it| name.strip_prefix(it)).any(|it| ENDINGS.contains(&it))
}
