//! The characters that a name must not have, since they change the text around it, or no file can hold them.

/// Control characters, those that set the direction of all that follows, and the two that XML forbids.
pub fn is_invisible(letter: char) -> bool {
    letter.is_control()
        || matches!(letter, '\u{202A}'..='\u{202E}' | '\u{2066}'..='\u{2069}' | '\u{FFFE}' | '\u{FFFF}')
}

/// A text without them.
pub fn visible(text: &str) -> String {
    text.replace(is_invisible, "")
}
