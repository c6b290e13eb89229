//! Puts digests into a manifest or an entry. A fuzzer cannot find one, and would never reach the reader behind it.

/// Replaces each `{NAME}` in a text with the digest of the file of that name.
pub fn fill_in(text: &str, files: &[(&str, &str)]) -> String {
    files.iter().fold(text.to_owned(), |text, (name, content)| {
        text.replace(&format!("{{{name}}}"), &blake3::hash(content.as_bytes()).to_hex())
    })
}

/// Files, from parts that are a name and a content in turn.
pub fn named_files<'input>(parts: &[&'input str]) -> Vec<(&'input str, &'input str)> {
    parts.as_chunks::<2>().0.iter().map(|pair| (pair[0], pair[1])).collect()
}
