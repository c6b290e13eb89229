//! What the database is sent in place of a client's message.

use bytes::Bytes;

/// A Query or Parse message with another text, if `rewrite` gives one; any other message as it is.
pub fn rewritten(kind: u8, message: Bytes, rewrite: impl FnOnce(&str) -> Option<String>) -> Bytes {
    /// The kind and the length come first.
    const HEAD: usize = 5;
    let end_of_text =
        |from: usize| Some(from + message.get(from..)?.iter().position(|it| *it == 0)?);
    let other = || {
        let start = match kind {
            b'Q' => HEAD,
            // The name of the statement comes before its text.
            b'P' => end_of_text(HEAD)? + 1,
            _ => return None,
        };
        let end = end_of_text(start)?;
        let text = rewrite(std::str::from_utf8(&message[start..end]).ok()?)?;
        let body = [&message[HEAD..start], text.as_bytes(), &message[end..]].concat();
        let length = u32::try_from(body.len() + size_of::<u32>()).ok()?.to_be_bytes();
        Some([&[kind][..], &length, &body].concat().into())
    };
    other().unwrap_or(message)
}
