//! The code of a source file as tokens, without comments, layout and test-only items.
//!
//! Guarantee: only doc comments and whole items under `#[cfg(test)]` are left out. Everything else counts, including
//! code after a test module, and fields, statements and match arms under `#[cfg(test)]`.

use proc_macro2::{Delimiter, LexError, Spacing, TokenStream, TokenTree};

/// The tokens of `source`, separated by spaces.
pub(super) fn code(source: &str) -> Result<String, LexError> {
    let mut text = String::new();
    write(source.parse()?, &mut text);
    Ok(text)
}

fn write(stream: TokenStream, text: &mut String) {
    let tokens: Vec<TokenTree> = stream.into_iter().collect();
    let mut rest = &tokens[..];
    while let Some((token, after)) = rest.split_first() {
        if let Some(after) = after_test_item(rest).or_else(|| after_doc_comment(rest)) {
            rest = after;
            continue;
        }
        match token {
            TokenTree::Group(group) => {
                let (open, close) = match group.delimiter() {
                    Delimiter::Parenthesis => ("( ", ") "),
                    Delimiter::Brace => ("{ ", "} "),
                    Delimiter::Bracket => ("[ ", "] "),
                    Delimiter::None => ("", ""),
                };
                text.push_str(open);
                write(group.stream(), text);
                text.push_str(close);
            }
            // `&&` is not `& &`.
            TokenTree::Punct(it) if it.spacing() == Spacing::Joint => text.push(it.as_char()),
            _ => text.push_str(&format!("{token} ")),
        }
        rest = after;
    }
}

fn is_sign(token: &TokenTree, sign: char) -> bool {
    matches!(token, TokenTree::Punct(it) if it.as_char() == sign)
}

fn is_group(token: &TokenTree, delimiter: Delimiter) -> bool {
    matches!(token, TokenTree::Group(it) if it.delimiter() == delimiter)
}

/// The content, without spaces, of the `[…]` at the start of `tokens`, and what follows it.
fn brackets(tokens: &[TokenTree]) -> Option<(String, &[TokenTree])> {
    let (TokenTree::Group(group), after) = tokens.split_first()? else { return None };
    let content = || group.stream().to_string().replace(' ', "");
    (group.delimiter() == Delimiter::Bracket).then(|| (content(), after))
}

fn after_sign(tokens: &[TokenTree], sign: char) -> Option<&[TokenTree]> {
    tokens.split_first().filter(|it| is_sign(it.0, sign)).map(|it| it.1)
}

/// The lexer turns a doc comment into `#[doc = "…"]` or `#![doc = "…"]`.
fn after_doc_comment(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    let rest = after_sign(tokens, '#')?;
    let (content, after) = brackets(after_sign(rest, '!').unwrap_or(rest))?;
    content.starts_with("doc=").then_some(after)
}

/// What follows the item at the start of `tokens`, if one of its attributes is `#[cfg(test)]`.
fn after_test_item(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    let (mut item, mut is_test) = (tokens, false);
    while let Some((content, after)) = after_sign(item, '#').and_then(brackets) {
        is_test |= content == "cfg(test)";
        item = after;
    }
    if !is_test {
        return None;
    }
    let words = item.iter().filter(|it| !is_group(it, Delimiter::Parenthesis));
    let words: Vec<String> =
        words.take(3).map(ToString::to_string).skip_while(|it| it == "pub").collect();
    let ends_with_braces = match (words.first()?.as_str(), words.get(1)?.as_str()) {
        ("mod" | "fn" | "impl" | "struct" | "enum" | "trait", _) | ("const" | "async", "fn") => {
            true
        }
        ("use" | "const" | "static" | "type", name) if !name.starts_with('{') => false,
        _ => return None,
    };
    let is_end =
        |it: &TokenTree| is_sign(it, ';') || (ends_with_braces && is_group(it, Delimiter::Brace));
    item.get(item.iter().position(is_end)? + 1..)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CODE: &str = "fn f() -> u8 { 1 }";

    #[test]
    fn comments_layout_and_test_items_do_not_count() {
        for same in [
            "//! Header.\n\n/// What.\nfn f() -> u8 {\n    1 // why\n}\n",
            "fn f() /* how */ -> u8 { 1 }",
            "fn f() -> u8 { 1 }\n#[cfg(test)]\nmod tests { fn g() {} }",
            "#[cfg(test)] mod crash; fn f() -> u8 { 1 }",
            "#[cfg(test)] use a::{b, c}; fn f() -> u8 { 1 }",
            "#[cfg(test)] const A: B = B { c: 1 }; fn f() -> u8 { 1 }",
            "/// Doc.\n#[must_use] #[cfg(test)] #[inline] pub(crate) const fn g() {} fn f() -> u8 { 1 }",
        ] {
            assert_eq!(code(same).unwrap(), code(CODE).unwrap(), "{same}");
        }
    }

    #[test]
    fn everything_else_counts() {
        for source in [
            CODE,
            "#[cfg(test)]\nmod tests {\n}\nfn f() -> u8 { 1 }",
            "#[cfg(not(test))] fn f() -> u8 { 1 }",
            "#[cfg(any(test, feature = \"a\"))] fn f() -> u8 { 1 }",
            "const A: &str = \"a // 1\";",
            "const A: &str = \"#[cfg(test)]\nmod tests {\n// 1\n\";",
            "struct A { #[cfg(test)] a: u8, b: [u8; 1] }",
            "fn f() { match a { #[cfg(test)] A => b, B => { 1 } } }",
            "fn f() { #[cfg(test)] const { a() } b(1); }",
        ] {
            assert_ne!(code(source).unwrap(), code(&source.replace('1', "2")).unwrap(), "{source}");
        }
        assert_ne!(code("a && b").unwrap(), code("a & &b").unwrap());
    }
}
