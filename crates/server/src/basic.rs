//! Parses Basic credentials as clients send them. Source: RFC 7617; Arrow's Go client omits the padding.

use base64::Engine;
use base64::alphabet::STANDARD;
use base64::engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig};

const LENIENT: GeneralPurpose = GeneralPurpose::new(
    &STANDARD,
    GeneralPurposeConfig::new().with_decode_padding_mode(DecodePaddingMode::Indifferent),
);

/// A user name and a password. It has no `Debug`, so that no log can contain it.
pub struct Credentials {
    pub name: String,
    pub password: String,
}

/// Decodes the text after `Basic`; `None` if it is malformed.
pub fn credentials(text: &str) -> Option<Credentials> {
    let decoded = String::from_utf8(LENIENT.decode(text.trim()).ok()?).ok()?;
    let (name, password) = decoded.split_once(':')?;
    Some(Credentials { name: name.to_owned(), password: password.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn padding_may_be_left_out() {
        let name_and_password = |text: &str| credentials(text).map(|it| (it.name, it.password));
        let known = Some(("ada".to_owned(), "a:b".to_owned()));
        assert_eq!(name_and_password("YWRhOmE6Yg=="), known);
        assert_eq!(name_and_password(" YWRhOmE6Yg"), known);
        assert_eq!(name_and_password("YWRh"), None);
        assert_eq!(name_and_password("%"), None);
    }
}
