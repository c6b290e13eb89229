//! Checks the declared message lengths of a gRPC call. Source: gRPC over HTTP/2 (length-prefixed messages).

use tonic::Status;

/// Checks the declared message lengths against the received bytes.
///
/// # Errors
/// A truncated or compressed message.
pub fn messages(mut body: &[u8]) -> Result<Vec<&[u8]>, Status> {
    let mut messages = Vec::new();
    while !body.is_empty() {
        let cut = || Status::invalid_argument("a message is shorter than its declared length");
        let ([is_compressed, length @ ..], rest) = body.split_first_chunk::<5>().ok_or_else(cut)?;
        if *is_compressed != 0 {
            return Err(Status::unimplemented("compressed messages are not supported"));
        }
        let length = usize::try_from(u32::from_be_bytes(*length)).map_err(|_| cut())?;
        let (message, rest) = rest.split_at_checked(length).ok_or_else(cut)?;
        messages.push(message);
        body = rest;
    }
    Ok(messages)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_as_long_as_it_says() {
        assert!(messages(b"").unwrap().is_empty());
        assert_eq!(messages(b"\0\0\0\0\x02ab\0\0\0\0\0").unwrap(), [&b"ab"[..], b""]);
        for wrong in [
            &b"\0"[..],
            b"\0\0\0\0\x02a",
            b"\0\xff\xff\xff\xffa",
            b"\x01\0\0\0\x01a",
            b"\0\0\0\0\x01ab",
        ] {
            assert!(messages(wrong).is_err(), "{wrong:?}");
        }
    }
}
