//! Cuts one input into several files or texts, which follow each other with `|next|` between them.

pub const NEXT: &[u8] = b"|next|";

/// The parts of an input; there is always a first one.
pub fn split(input: &[u8]) -> Vec<&[u8]> {
    let mut start = 0;
    let ends = memchr::memmem::find_iter(input, NEXT).chain([input.len()]);
    ends.map(|end| &input[std::mem::replace(&mut start, end + NEXT.len())..end]).collect()
}

/// The same as texts; `None` unless all are UTF-8.
pub fn texts(input: &[u8]) -> Option<Vec<&str>> {
    split(input).into_iter().map(|part| str::from_utf8(part).ok()).collect()
}
