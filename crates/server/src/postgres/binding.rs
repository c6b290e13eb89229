//! Channel binding: the client's choice must match what this server offered, or there is a man in the middle.
//!
//! pgwire checks the last message of a login against the first, but trusts the first unconditionally. Source: RFC 5802,
//! 5.1, 6 and 7; RFC 5929, 4; PostgreSQL's `read_client_first_message`.

use pgwire::api::auth::sasl::{SCRAM_SHA_256_METHOD, SCRAM_SHA_256_PLUS_METHOD};

/// The one kind of binding that is offered.
const END_POINT: &str = "p=tls-server-end-point";

/// Refuses a first message that does not match this server's offer.
///
/// # Errors
/// What is wrong with it.
pub fn check(is_offered: bool, mechanism: &str, first: &[u8]) -> Result<(), &'static str> {
    let first = std::str::from_utf8(first).map_err(|_| "invalid SCRAM message: it is not UTF-8")?;
    let mut parts = first.split(',');
    let (flag, identity, name) = (parts.next(), parts.next(), parts.next());
    let is_bound = match mechanism {
        SCRAM_SHA_256_METHOD => false,
        SCRAM_SHA_256_PLUS_METHOD if is_offered => true,
        _ => return Err("this mechanism was not offered"),
    };
    match (flag, is_bound) {
        (Some(END_POINT), true) | (Some("n"), false) => {}
        (Some("y"), false) if !is_offered => {}
        (Some("y"), false) => {
            return Err(
                "the client reports that channel binding was not offered, but it was: somebody may be intercepting \
                 the connection",
            );
        }
        (_, true) => {
            return Err("SCRAM-SHA-256-PLUS requires the channel binding tls-server-end-point");
        }
        (_, false) => return Err("SCRAM-SHA-256 does not support channel binding"),
    }
    if identity != Some("") {
        return Err("logging in on behalf of another user is not supported");
    }
    // A mandatory extension, which no server supports, comes before the name.
    if name.is_some_and(|it| it.starts_with("n=")) { Ok(()) } else { Err("a name is missing") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_was_offered_is_taken_up() {
        let (plain, plus) = (SCRAM_SHA_256_METHOD, SCRAM_SHA_256_PLUS_METHOD);
        for (offered, mechanism, first, right) in [
            (true, plus, "p=tls-server-end-point,,n=,r=x", true),
            (true, plain, "n,,n=,r=x", true),
            (false, plain, "n,,n=,r=x", true),
            (false, plain, "y,,n=,r=x", true),
            // Stripped and downgraded.
            (true, plain, "y,,n=,r=x", false),
            (true, plus, "y,,n=,r=x", false),
            (true, plus, "n,,n=,r=x", false),
            (true, plus, "p=tls-unique,,n=,r=x", false),
            (true, plus, "p=,,n=,r=x", false),
            (true, plain, "p=tls-server-end-point,,n=,r=x", false),
            (false, plain, "p=tls-server-end-point,,n=,r=x", false),
            (false, plus, "p=tls-server-end-point,,n=,r=x", false),
            (true, "OAUTHBEARER", "n,,n=,r=x", false),
            // Somebody else, an extension, nothing.
            (true, plain, "n,a=ada,n=,r=x", false),
            (true, plain, "n,,m=x,n=,r=x", false),
            (true, plain, "", false),
        ] {
            assert_eq!(
                check(offered, mechanism, first.as_bytes()).is_ok(),
                right,
                "{mechanism} {first}"
            );
        }
    }
}
