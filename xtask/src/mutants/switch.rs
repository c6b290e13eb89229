//! Mutant schemata: every mistake is put into one copy of the source, behind a switch that the environment sets.
//!
//! The function that a mutant changes gets a first statement: if the switch names the mutant, return what the changed
//! body returns. Functions are found by the indentation that rustfmt gives them.
//! Source: Untch, Offutt & Harrold 1993.

use std::ops::Range;

use super::Mutant;

/// The variable that names the mutant to switch on. Only the copy reads it.
pub(super) const VARIABLE: &str = "QUORATE_MUTANT";

/// The text of a file with all these mutants in it.
///
/// # Errors
/// When the text of a mutant is not there exactly once, or not in the body of a function that can be switched.
pub(super) fn with_switches(source: &str, mutants: &[&Mutant]) -> Result<String, String> {
    let switch = |it: &&Mutant| switch(source, it).map_err(|why| format!("{}: {why}", it.name));
    let mut switches = mutants.iter().map(switch).collect::<Result<Vec<_>, _>>()?;
    switches.sort();
    let mut text = source.to_owned();
    for (at, statement) in switches.iter().rev() {
        text.insert_str(*at, statement);
    }
    Ok(text)
}

/// The statement that switches a mutant on, and the byte at which it belongs.
fn switch(source: &str, mutant: &Mutant) -> Result<(usize, String), String> {
    let Mutant { name, from, to, file, .. } = mutant;
    let [(at, _)] = source.match_indices(from).collect::<Vec<_>>()[..] else {
        return Err(format!("its text does not stand exactly once in {}", file.display()));
    };
    let (signature, body) =
        function(source, at..at + from.len()).ok_or("it must change the body of one function")?;
    let returned = signature.rsplit_once(") -> ").map_or("", |it| it.1);
    if signature.contains("const fn ") || returned.contains("impl ") {
        return Err("a `const fn`, or one that returns `impl`, cannot be switched".to_owned());
    }
    let changed = source[body.clone()].replacen(from, to, 1);
    let statement = format!(
        "#[allow(warnings, clippy::all, clippy::pedantic, clippy::restriction)]
        if {{
            static ON: ::std::sync::LazyLock<bool> =
                ::std::sync::LazyLock::new(|| ::std::env::var({VARIABLE:?}).is_ok_and(|it| it == {name:?}));
            *ON
        }} {{
            return {{\n{changed}}};
        }}\n"
    );
    Ok((body.start, statement))
}

/// The signature and the body of the innermost function whose body contains these bytes.
fn function(source: &str, inside: Range<usize>) -> Option<(&str, Range<usize>)> {
    let starts = source[..inside.start].rmatch_indices('\n').map(|it| it.0 + 1);
    starts.chain([0]).find_map(|start| {
        let rest = &source[start..];
        let line = rest.lines().next()?;
        // The visibility `pub(in crate::count)` has two words.
        let is_qualifier = |it: &&str| {
            it.starts_with("pub") || it.starts_with("crate::") || ["const", "async"].contains(it)
        };
        line.split_whitespace().find(|it| !is_qualifier(it)).filter(|it| *it == "fn")?;
        let indent = &line[..line.len() - line.trim_start().len()];
        let (open, close) = (rest.find("{\n")?, rest.find(&format!("\n{indent}}}\n"))?);
        let body = start + open + 2..start + close + 1;
        (body.start <= inside.start && inside.end <= body.end).then_some((&rest[..open], body))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "const A: u8 = 1;\n\nimpl B {\n    pub(crate) fn b(\n        &self,\n    ) -> u8 {\n        \
                          2\n    }\n\n    const fn c() -> u8 {\n        3\n    }\n}\n\nfn d() -> impl E {\n    4\n}\n";

    fn changed(from: &str) -> Result<String, String> {
        let text = format!(
            "name = 'm'\nbreaks = ''\npackage = ''\nfile = 'f'\nfrom = '{from}'\nto = '9'\ntests = ''"
        );
        with_switches(SOURCE, &[&toml::from_str(&text).unwrap()])
    }

    #[test]
    fn the_changed_body_comes_before_the_original() {
        let text = changed("2").unwrap().split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(text.contains(") -> u8 { #[allow("), "{text}");
        assert!(text.contains("it == \"m\")); *ON } { return { 9 }; } 2 }"), "{text}");
    }

    #[test]
    fn what_cannot_be_switched_is_refused() {
        for (from, why) in [
            ("1", "body of one function"),
            ("3", "cannot be switched"),
            ("4", "cannot be switched"),
            ("u8", "exactly once"),
            ("7", "exactly once"),
        ] {
            assert!(changed(from).unwrap_err().contains(why), "{from}");
        }
    }
}
