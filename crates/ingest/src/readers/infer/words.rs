//! What operators call columns, and the words that they write for codes: `words.toml`, language by language.
//!
//! A name or word is compared without case, accents, blanks and signs. A single letter means different things in
//! different languages, so letters count in pairs, and the language of a file's column names comes first.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use crate::mapping::MonthNames;
use crate::record::schema::{Column, Kind};

/// All languages, English first.
static ALL: LazyLock<Vec<Language>> = LazyLock::new(|| read(include_str!("words.toml")));

/// The texts of one language.
pub struct Language {
    /// Names of columns and words, by what they stand for.
    texts: BTreeMap<String, Vec<String>>,
    /// How the names of months begin, where they are not as in English.
    months: Vec<String>,
}

fn read(text: &str) -> Vec<Language> {
    type Tables = BTreeMap<String, BTreeMap<String, String>>;
    let mut tables: Tables = toml::from_str(text).unwrap_or_default();
    let english = tables.remove("en");
    let language = |mut own: BTreeMap<String, String>| {
        let months = own.remove("months").unwrap_or_default();
        let months = months.split(", ").filter(|it| !it.is_empty()).map(str::to_owned).collect();
        let texts = own.into_iter().map(|(key, all)| {
            let all = all.split(',').flat_map(|it| [plain(it), plain(&spelled_out(it))]);
            let mut all: Vec<String> = all.collect();
            all.dedup();
            (key, all)
        });
        Language { texts: texts.collect(), months }
    };
    english.into_iter().chain(tables.into_values()).map(language).collect()
}

impl Language {
    /// The names that columns of a kind have, as [`plain`] has them.
    pub fn names(&'static self, of: &str) -> impl Iterator<Item = &'static str> + use<> {
        self.texts.get(of).into_iter().flatten().map(String::as_str)
    }
}

/// The names that columns of a kind have, in all languages.
pub fn names(of: &str) -> impl Iterator<Item = &'static str> {
    ALL.iter().flat_map(move |it| it.names(of))
}

/// The languages, ordered by how many of the column `names` they match; ties are grouped. English names are no
/// evidence, because every operator has some.
#[must_use]
pub fn spoken(names: &[String]) -> Vec<Vec<&'static Language>> {
    let mut by_count = BTreeMap::<usize, Vec<&Language>>::new();
    let in_english = |name: &&String| {
        ALL.first().is_some_and(|it| it.texts.values().any(|it| it.contains(name)))
    };
    for (at, language) in ALL.iter().enumerate() {
        let has = |name: &&String| {
            language.texts.values().any(|it| it.contains(name)) && (at == 0 || !in_english(name))
        };
        by_count.entry(names.iter().filter(has).count()).or_default().push(language);
    }
    by_count.into_values().rev().collect()
}

/// Name fragments of columns that hold the called party.
pub const OTHER_PARTY: [&str; 7] =
    ["called", "callee", "dialled", "dialed", "destin", "receiver", "recipient"];

/// Name fragments of ids that networks assign to subscribers.
const OF_NETWORKS: [&str; 3] = ["msisdn", "imsi", "subscriber"];

/// Whether a column of this name holds a network's subscriber id rather than a phone number.
#[must_use]
pub fn is_of_network(name: &str) -> bool {
    OF_NETWORKS.iter().any(|it| plain(name).contains(it))
}

/// Name fragments of columns that say when something began, rather than when it was recorded or ended.
const OF_STARTS: [&str; 12] = [
    "start", "begin", "event", "call", "setup", "inicio", "debut", "inizio", "zacat", "kezd",
    "poczat", "seizure",
];

/// Whether a column of some name says when something began.
#[must_use]
pub fn is_of_start(name: &str) -> bool {
    OF_STARTS.iter().any(|it| plain(name).contains(it))
}

/// Whether a column of some name may have the time zone of its row, or the offset from UTC.
#[must_use]
pub fn is_of_time_zone(name: &str) -> bool {
    let mut words = name.split(|it: char| !it.is_alphanumeric());
    let parts = ["timezone", "offset", "zeitzone", "fuseau", "zonahoraria", "fusohorario"];
    words.any(|it| it.eq_ignore_ascii_case("tz")) || parts.iter().any(|it| plain(name).contains(it))
}

/// Name fragments of columns that may record an objection or consent that applies to this use.
const OF_OBJECTIONS: [&str; 12] = [
    "optout",
    "optin",
    "donot",
    "dnc",
    "dnd",
    "object",
    "marketing",
    "suppress",
    "privacy",
    "gdpr",
    "robinson",
    "refus",
];

/// Whether a column of some name may say who objects.
#[must_use]
pub fn may_object(name: &str) -> bool {
    OF_OBJECTIONS.iter().any(|it| plain(name).contains(it))
}

/// Whether a name says that those who are listed object, in any language.
#[must_use]
pub fn says_objection(name: &str) -> bool {
    let name = plain(name);
    let of_all = names("opt_out").filter(|it| it.chars().count() >= 5);
    of_all.chain(["donot", "dnc", "dnd", "suppress", "oposic"]).any(|it| name.contains(it))
}

/// Name fragments of columns that hold the end of a customer's commitment, rather than the end of a contract.
const OF_COMMITMENTS: [&str; 12] = [
    "commit",
    "engagement",
    "fideli",
    "permanen",
    "minimum",
    "mindest",
    "bindung",
    "binding",
    "lockin",
    "renew",
    "vincol",
    "obligat",
];

/// Whether a column of some name says until when a customer is bound.
#[must_use]
pub fn is_of_commitment(name: &str) -> bool {
    OF_COMMITMENTS.iter().any(|it| plain(name).contains(it))
}

/// Words for calls that a subscriber received, in columns that say the direction of a call.
const RECEIVED: [&str; 16] = [
    "e",
    "entrada",
    "mtc",
    "mt",
    "in",
    "incoming",
    "inbound",
    "terminating",
    "terminated",
    "received",
    "entrante",
    "eingehend",
    "entrant",
    "mtsms",
    "smsmt",
    "voicemt",
];

/// Whether a word says that a call or text was received.
#[must_use]
pub fn is_received(word: &str) -> bool {
    RECEIVED.contains(&plain(word).as_str())
}

/// How far a column of this name is from a person's current data: a home address ranks before a billing or former
/// address.
#[must_use]
pub fn distance(name: &str) -> usize {
    let name = plain(name);
    let has = |of: &[&str]| of.iter().any(|it| name.contains(it));
    if has(&["home", "residen", "start", "first"]) {
        0
    } else if has(&["billing", "invoice", "rechnung", "factur", "previous", "former", "work"]) {
        2
    } else {
        1
    }
}

/// The month names that some words belong to, by prefix; none if English has them all, or if languages disagree: LIS is
/// October in Croatia and November in Poland.
#[must_use]
pub fn months_of(words: &BTreeSet<&str>) -> Option<&'static [String]> {
    let english = MonthNames::default();
    if words.iter().all(|it| english.number(it).is_some()) {
        return None;
    }
    let numbers = |language: &'static Language| {
        let months = MonthNames::new(&language.months).ok()?;
        let numbers = words.iter().map(|it| months.number(it)).collect::<Option<Vec<usize>>>()?;
        Some((numbers, language.months.as_slice()))
    };
    let mut fitting = ALL.iter().filter_map(numbers);
    let (first, names) = fitting.next()?;
    fitting.all(|it| it.0 == first).then_some(names)
}

/// How many of `names` are known in any language.
#[must_use]
pub fn known(names: &[String]) -> usize {
    let has = |name: &&String| ALL.iter().any(|it| it.texts.values().any(|it| it.contains(name)));
    names.iter().filter(has).count()
}

/// What the words of a column mean, each in as many ways as the languages of the file leave open.
#[must_use]
pub fn meanings(
    column: &Column,
    words: &[&str],
    spoken: &[Vec<&'static Language>],
) -> Vec<BTreeSet<&'static str>> {
    let (of_words, pairs): (&[(&str, &str)], _) = match column.kind {
        Kind::Flag => (&[("true", "yes"), ("false", "no")], Some(("flags", "true", "false"))),
        _ if column.name == "gender" => {
            (&[("F", "female"), ("M", "male"), ("X", "another")], Some(("genders", "F", "M")))
        }
        _ => (&SIM_ROLES, None),
    };
    let plain: Vec<String> = words.iter().map(|it| plain(it)).collect();
    let letters: Vec<&String> = plain.iter().filter(|it| it.chars().count() == 1).collect();
    let open = pairs.map(|(key, first, second)| {
        let is_other = |it: &str| key == "genders" && ["x", "d"].contains(&it);
        let fits = |pair: &(&str, &str)| {
            letters.iter().all(|it| *it == pair.0 || *it == pair.1 || is_other(it))
        };
        let of_group = |group: &Vec<&'static Language>| {
            let all = group.iter().filter_map(|it| it.texts.get(key)).flatten();
            // `f/m` has lost its slash.
            let pairs = all.filter_map(|it| it.char_indices().nth(1).map(|at| it.split_at(at.0)));
            let fitting: Vec<(&str, &str)> = pairs.filter(fits).collect();
            (!fitting.is_empty()).then_some(fitting)
        };
        (spoken.iter().find_map(of_group).unwrap_or_default(), first, second)
    });
    let meaning = |word: &String| {
        let mut all = BTreeSet::new();
        if let Some((pairs, first, second)) = &open
            && word.chars().count() == 1
        {
            all.extend(pairs.iter().filter(|it| it.0 == word).map(|_| *first));
            all.extend(pairs.iter().filter(|it| it.1 == word).map(|_| *second));
        }
        if all.is_empty() {
            let said = of_words.iter().find(|it| names(it.1).any(|it| it == word));
            all.extend(said.map(|it| it.0));
        }
        all
    };
    plain.iter().map(meaning).collect()
}

/// What SIMs are for, by the key of its words.
const SIM_ROLES: [(&str, &str); 5] = [
    ("phone", "phone"),
    ("tablet", "tablet"),
    ("m2m", "m2m"),
    ("business", "business"),
    ("other", "other"),
];

/// The parts of a cell's id, the coarsest first.
pub const CELL_PARTS: &[&[&str]] = &[
    &["radio", "rat"],
    &["mcc"],
    &["mnc", "net"],
    &["lac", "lacid", "tac", "lactac", "area"],
    &["ci", "cid", "eci", "nci", "cell"],
];

/// Letters without their accents, in small letters.
const BARE: [(&str, char); 26] = [
    ("áàâãäåăāą", 'a'),
    ("çćčċ", 'c'),
    ("ďđð", 'd'),
    ("éèêëěēęė", 'e'),
    ("ğģġ", 'g'),
    ("ħ", 'h'),
    ("íìîïīįı", 'i'),
    ("ķ", 'k'),
    ("ľĺłļ", 'l'),
    ("ñńňņ", 'n'),
    ("óòôõöøőō", 'o'),
    ("řŕ", 'r'),
    ("śšşș", 's'),
    ("ťţț", 't'),
    ("úùûüůűūų", 'u'),
    ("ýÿ", 'y'),
    ("źžż", 'z'),
    ("ά", 'α'),
    ("έ", 'ε'),
    ("ή", 'η'),
    ("ίϊΐ", 'ι'),
    ("ό", 'ο'),
    ("ς", 'σ'),
    ("ύϋΰ", 'υ'),
    ("ώ", 'ω'),
    ("ё", 'е'),
];

/// A name or word as it is compared: lower case, letters and digits alone, without accents.
#[must_use]
pub fn plain(text: &str) -> String {
    let bare = |letter: char| {
        if letter.is_ascii() {
            return letter;
        }
        BARE.iter()
            .find(|(accented, _)| accented.contains(letter))
            .map_or(letter, |(_, bare)| *bare)
    };
    text.to_lowercase().chars().map(bare).filter(|letter| letter.is_alphanumeric()).collect()
}

/// How databases shorten the words of a column's name.
const ABBREVIATIONS: [(&str, &str); 14] = [
    ("acct", "account"),
    ("cust", "customer"),
    ("subs", "subscriber"),
    ("dt", "date"),
    ("dte", "date"),
    ("yr", "year"),
    ("evt", "event"),
    ("ts", "time"),
    ("tm", "time"),
    ("nbr", "number"),
    ("num", "number"),
    ("cd", "code"),
    ("typ", "type"),
    ("actv", "activation"),
];

/// The words of a column's name, each as [`plain`] has it and written out: `BIRTH_DT` is "birth" and "date".
pub fn words_of(name: &str) -> impl Iterator<Item = String> {
    name.split(|character: char| !character.is_alphanumeric()).map(plain).map(|word| {
        let known = ABBREVIATIONS.iter().find(|(short, _)| *short == word);
        known.map_or(word, |(_, long)| (*long).to_owned())
    })
}

/// The same text as it is written where a keyboard has none of these letters.
fn spelled_out(text: &str) -> String {
    let long =
        [("ä", "ae"), ("ö", "oe"), ("ü", "ue"), ("ß", "ss"), ("ø", "oe"), ("æ", "ae"), ("å", "aa")];
    long.iter().fold(text.to_lowercase(), |all, (letter, it)| all.replace(letter, it))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::schema::Class;

    #[test]
    fn every_language_has_the_names_that_a_first_day_needs() {
        assert_eq!(ALL.len(), 31);
        for key in [
            "subscriber_id",
            "account_id",
            "birth_year",
            "gender",
            "postcode",
            "cell_id",
            "time",
            "date",
            "hour",
            "duration_s",
        ] {
            assert!(ALL.iter().all(|it| it.texts.contains_key(key)), "{key}");
        }
        for (name, key) in [
            ("Születési dátum", "birth_year"),
            ("GERAETEART", "sim_role"),
            ("Płeć", "gender"),
            ("doğum_tarihi", "birth_year"),
            ("Ημερομηνία γέννησης", "birth_year"),
        ] {
            assert!(names(key).any(|it| it == plain(name)), "{name}");
        }
    }

    #[test]
    fn months_are_known_by_their_names_where_these_mean_one() {
        let check = |words: &[&str], january: Option<&str>| {
            let found = months_of(&words.iter().copied().collect());
            assert_eq!(found.and_then(|it| it.first()).map(String::as_str), january, "{words:?}");
        };
        check(&["DIC"], Some("ene"));
        check(&["DEC", "Sept"], None);
        check(&["LIS"], None);
        check(&["LIS", "STU"], Some("sij"));
        check(&["handset", "tablet"], None);
    }

    #[test]
    fn a_letter_means_what_the_language_of_the_file_says() {
        let check = |columns: &[&str], column: &str, words: &[&str], expected: &[&str]| {
            let columns: Vec<String> = columns.iter().map(|it| plain(it)).collect();
            let column = Class::Customers.column(column).unwrap();
            let found = meanings(column, words, &spoken(&columns));
            let found: Vec<String> =
                found.iter().map(|it| it.iter().copied().collect::<Vec<_>>().join("|")).collect();
            assert_eq!(found, expected, "{columns:?} {words:?}");
        };
        check(&["gender"], "gender", &["F", "M", "X"], &["F", "M", "X"]);
        check(&["geslacht", "postcode"], "gender", &["V", "M"], &["F", "M"]);
        check(&["lytis", "gimimo data"], "gender", &["V", "M"], &["M", "F"]);
        check(&["sexo", "codigo postal", "titular"], "gender", &["H", "M"], &["M", "F"]);
        check(&["neme", "irányítószám"], "gender", &["F", "N"], &["M", "F"]);
        check(&["płeć"], "gender", &["K", "M"], &["F", "M"]);
        check(&["пол", "дата рождения"], "gender", &["Ж", "М"], &["F", "M"]);
        // Nothing distinguishes Dutch from Lithuanian.
        check(&["gender"], "gender", &["V", "M"], &["F|M", "F|M"]);
        check(&["jenis kelamin", "tanggal lahir"], "consent_vas", &["Y", "T"], &["true", "false"]);
        check(&["telefon"], "opt_out", &["Igen", "Nem", "1", "7"], &["true", "false", "", ""]);
        check(&["simtype"], "sim_role", &["Handy", "M2M", "zzz"], &["phone", "m2m", ""]);
    }
}
