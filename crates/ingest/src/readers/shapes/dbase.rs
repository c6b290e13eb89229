//! The attributes of a Shapefile: a dBASE table in the code page that its `.cpg` or its header names.
//!
//! A letter that cannot be decoded becomes U+FFFD, so that a field is refused only when it is used.

use std::collections::BTreeMap;

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};

use super::record::{Parsed, check_count};

/// The values of a record, by field.
pub type Fields = BTreeMap<String, String>;

/// The bytes of the header, and of each field's description.
const BLOCK: usize = 32;

/// 20 million values: each takes about 100 bytes of memory.
const VALUES_MOST: usize = 20_000_000;

/// The upper halves of the code pages of DOS that `encoding_rs` lacks.
const DOS: [(u16, &str); 3] = [
    (
        437,
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜ¢£¥₧ƒáíóúñÑªº¿⌐¬½¼¡«»░▒▓│┤╡╢╖╕╣║╗╝╜╛┐\
         └┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀αßΓπΣσµτΦΘΩδ∞φε∩≡±≥≤⌠⌡÷≈°∙·√ⁿ²■\u{a0}",
    ),
    (
        850,
        "ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐\
         └┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u{ad}±‗¾¶\u{a7}÷¸°¨·¹³²■\u{a0}",
    ),
    (
        852,
        "ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐\
         └┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u{ad}˝˛ˇ˘\u{a7}÷¸°¨˙űŘř■\u{a0}",
    ),
];

/// How texts are decoded.
#[derive(Clone, Copy)]
enum Page {
    Known(&'static Encoding),
    Dos(&'static str),
    /// "ANSI", which programs write by default, also above UTF-8.
    Ansi,
    /// Only ASCII can be read.
    Unknown,
}

impl Page {
    fn numbered(number: u16) -> Self {
        let dos = DOS.iter().find(|it| it.0 == number).map(|it| Self::Dos(it.1));
        let known = codepage::to_encoding_no_replacement(number).map(Self::Known);
        dos.or(known).unwrap_or(Self::Unknown)
    }

    /// As a `.cpg` names it: `UTF-8`, `1252`, `ANSI 1251`, `CP850`, `88592`, `ISO 8859-2`, `Big5`.
    fn named(name: &str) -> Self {
        let digits: String = name.chars().filter(char::is_ascii_digit).collect();
        let label = digits.strip_prefix("8859").map(|it| format!("iso-8859-{it}"));
        let known = Encoding::for_label_no_replacement(label.as_deref().unwrap_or(name).as_bytes());
        let numbered = || digits.parse().map_or(Self::Unknown, Self::numbered);
        known.map_or_else(numbered, Self::Known)
    }

    /// By the language driver in the table's header.
    fn of_driver(driver: u8) -> Self {
        Self::numbered(match driver {
            0 => return Self::Known(UTF_8),
            3 | 87..=89 => return Self::Ansi,
            1 | 9 | 11 | 13 | 15 | 17 | 21 | 24 | 25 | 27 => 437,
            2 | 10 | 14 | 16 | 18 | 20 | 22 | 26 | 29 | 37 | 55 => 850,
            31 | 34 | 35 | 64 | 100 | 135 => 852,
            38 | 101 => 866,
            80 | 124 => 874,
            19 | 123 => 932,
            77 | 122 => 936,
            78 | 121 => 949,
            79 | 120 => 950,
            200 => 1250,
            201 => 1251,
            203 => 1253,
            202 => 1254,
            125 => 1255,
            126 => 1256,
            204 => 1257,
            _ => return Self::Unknown,
        })
    }

    /// A text without its padding.
    fn decode(self, bytes: &[u8]) -> String {
        let bytes = bytes.split(|it| *it == 0).next().unwrap_or_default().trim_ascii();
        let by_halves = |upper: &str| {
            let letter = |byte: &u8| match byte.checked_sub(128) {
                Some(at) => upper.chars().nth(at.into()).unwrap_or(char::REPLACEMENT_CHARACTER),
                None => char::from(*byte),
            };
            bytes.iter().map(letter).collect()
        };
        match self {
            Self::Known(encoding) => encoding.decode_without_bom_handling(bytes).0.into_owned(),
            Self::Ansi if str::from_utf8(bytes).is_ok() => Self::Known(UTF_8).decode(bytes),
            Self::Ansi => Self::Known(WINDOWS_1252).decode(bytes),
            Self::Dos(upper) => by_halves(upper),
            Self::Unknown => by_halves(""),
        }
    }
}

/// The records of a table; `None` for one that is marked as deleted.
pub fn read(dbf: &[u8], cpg: Option<&[u8]>) -> Parsed<Vec<Option<Fields>>> {
    const CUT: &str = "the .dbf is cut off or damaged";
    let head: &[u8; BLOCK] = dbf.first_chunk().ok_or(CUT)?;
    let count = usize::try_from(u32::from_le_bytes([head[4], head[5], head[6], head[7]]))?;
    let [start, width] =
        [8, 10].map(|at| usize::from(u16::from_le_bytes([head[at], head[at + 1]])));
    let name = cpg.map(|it| UTF_8.decode(it).0).filter(|it| !it.trim().is_empty());
    let page = name.map_or_else(|| Page::of_driver(head[29]), |it| Page::named(it.trim()));
    let (mut fields, mut end) = (Vec::new(), 1);
    let (blocks, _) = dbf.get(BLOCK..start).ok_or(CUT)?.as_chunks::<BLOCK>();
    for field in blocks.iter().take_while(|it| it[0] != b'\r') {
        let place = end..end + usize::from(field[16]);
        end = place.end;
        fields.push((page.decode(&field[..11]), field[11], place));
    }
    check_count(count)?;
    if count * fields.len() > VALUES_MOST {
        return Err(format!("it has more than {VALUES_MOST} values; export fewer fields").into());
    }
    let records = count.checked_mul(width).and_then(|it| dbf.get(start..)?.get(..it));
    let record = |bytes: &[u8]| {
        // Of two fields with one name, the first counts.
        let values = fields.iter().rev().map(|(name, kind, place)| {
            (name.clone(), value(*kind, page.decode(&bytes[place.clone()])))
        });
        (bytes[0] != b'*').then(|| values.collect())
    };
    Ok(records.filter(|_| end <= width).ok_or(CUT)?.chunks_exact(width).map(record).collect())
}

/// A value as other formats write it: 3.000 is 3, and stars are no number.
fn value(kind: u8, text: String) -> String {
    match (kind, text.as_str()) {
        (b'N' | b'F', number) => match number.parse::<i128>() {
            Ok(whole) => whole.to_string(),
            Err(_) => number.parse::<f64>().map_or_default(|it| it.to_string()),
        },
        (b'L', "T" | "t" | "Y" | "y") => "true".to_owned(),
        (b'L', "F" | "f" | "N" | "n") => "false".to_owned(),
        (b'L', _) => String::new(),
        _ => text,
    }
}
