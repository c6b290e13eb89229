//! The languages of the portal: texts from `texts/*/*.toml`, and templates that print them.
//!
//! Guarantee: templates escape every value, texts included, so neither a translation nor data is read as markup.

use std::collections::BTreeMap;
use std::sync::Arc;

use error::{Code, Error, Result};
use minijinja::value::{Kwargs, Serde, merge_maps};
use minijinja::{Environment, ErrorKind, HtmlEscape, Value};
use publication::dimension::Dimension;
use reference::{Level, Levels, System};

use crate::cells::Precision;

macro_rules! texts {
    ($code:literal) => {
        (
            $code,
            concat!(
                include_str!(concat!("../texts/", $code, "/figures.toml")),
                include_str!(concat!("../texts/", $code, "/search.toml")),
                include_str!(concat!("../texts/", $code, "/explore.toml")),
                include_str!(concat!("../texts/", $code, "/governance.toml")),
            ),
        )
    };
}

/// The code and the texts of each language; the first is the default.
const TEXTS: [(&str, &str); 2] = [texts!("en"), texts!("es")];

/// All languages.
pub struct Languages {
    default: Language,
    others: Vec<Language>,
}

/// The templates with the texts of one language.
pub struct Language {
    /// Its code, as in `lang`.
    pub code: &'static str,
    name: String,
    templates: Environment<'static>,
    texts: Arc<Texts>,
}

/// The texts of a language by `section.key`.
struct Texts(BTreeMap<String, String>);

impl Languages {
    /// Reads the texts and templates that the program carries.
    ///
    /// # Errors
    /// A fault when one is invalid, which the tests rule out.
    pub fn read(levels: &Levels, sources: &[(&'static str, &'static str)]) -> Result<Self> {
        let [default, others @ ..] = TEXTS;
        let others = others
            .into_iter()
            .map(|it| Language::read(it, levels, sources))
            .collect::<Result<_>>()?;
        Ok(Self { default: Language::read(default, levels, sources)?, others })
    }

    pub const fn first(&self) -> &Language {
        &self.default
    }

    fn all(&self) -> impl Iterator<Item = &Language> {
        std::iter::once(&self.default).chain(&self.others)
    }

    /// The first of the wanted languages that there is, by tags such as `es-MX;q=0.8`.
    pub fn choose<'tag>(&self, mut wanted: impl Iterator<Item = &'tag str>) -> &Language {
        let found = wanted.find_map(|tag| {
            let code = tag.trim().split(['-', ';']).next()?;
            self.all().find(|it| it.code.eq_ignore_ascii_case(code))
        });
        found.unwrap_or(&self.default)
    }

    /// The code of each language, and what it calls itself.
    pub fn names(&self) -> Vec<(&str, &str)> {
        self.all().map(|it| (it.code, it.name.as_str())).collect()
    }
}

impl Language {
    fn read(
        (code, file): (&'static str, &str),
        levels: &Levels,
        sources: &[(&'static str, &'static str)],
    ) -> Result<Self> {
        let texts = Arc::new(Texts::read(file)?.with_levels(levels));
        let (name, kept) = (texts.format("name").to_owned(), Arc::clone(&texts));
        let mut templates = ::pages::renderer(sources).map_err(broken)?;
        templates.add_global("lang", code);
        let own = Arc::clone(&texts);
        templates.add_function("t", move |key: &str, values: Kwargs| own.text(key, &values));
        let own = Arc::clone(&texts);
        templates.add_function("word", move |section: &str, code: &str| own.word(section, code));
        let own = Arc::clone(&texts);
        templates.add_filter("n", move |it: f64, decimals: Option<usize>| {
            own.number(it, decimals.unwrap_or(0))
        });
        let own = Arc::clone(&texts);
        templates.add_filter("decimal", move |it: &str| it.replace('.', own.format("decimal")));
        let own = Arc::clone(&texts);
        templates.add_filter("rounded", move |cell: &Value| own.rounded(cell));
        let own = Arc::clone(&texts);
        templates.add_filter("day_name", move |it: &str| own.day_name(it));
        let own = Arc::clone(&texts);
        templates.add_filter("weekday", move |it: &str| {
            format!("{} {}", own.day_name(it), own.date(it))
        });
        templates.add_filter("date", move |it: &str| texts.date(it));
        templates.add_filter("url", |it: &str| {
            form_urlencoded::byte_serialize(it.as_bytes()).collect::<String>()
        });
        Ok(Self { code, name, templates, texts: kept })
    }

    /// A text of a section as it is written, for files; the code in plain letters if it has none.
    pub fn word(&self, section: &str, code: &str) -> String {
        self.texts.word(section, code)
    }

    /// A number with so many decimals, for files.
    pub fn number(&self, value: f64, decimals: usize) -> String {
        self.texts.number(value, decimals)
    }

    /// A page with the values of its frame and its own.
    ///
    /// # Errors
    /// A fault when the template fails.
    pub fn render(
        &self,
        template: &str,
        frame: &serde_json::Value,
        own: &serde_json::Value,
    ) -> Result<String> {
        let values = merge_maps([frame, own].map(|it| Value::from(Serde(it))));
        self.templates.get_template(template).and_then(|it| it.render(values)).map_err(broken)
    }
}

fn broken(cause: minijinja::Error) -> Error {
    Error::fault_from(Code::F20, cause)
}

impl Texts {
    fn read(file: &str) -> Result<Self> {
        let sections: BTreeMap<String, BTreeMap<String, String>> =
            toml::from_str(file).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let all = sections.into_iter().flat_map(|(section, texts)| {
            texts.into_iter().map(move |(key, text)| (format!("{section}.{key}"), text))
        });
        // A measure's English definition stands with its declaration, and a language may translate it.
        let declared = estimator::measure::ALL
            .iter()
            .map(|measure| (format!("definition.{}", measure.name), measure.definition.to_owned()));
        Ok(Self(declared.chain(all).collect()))
    }

    /// The same with a geography's own words for its levels, in the names of columns and in what products are about.
    fn with_levels(mut self, levels: &Levels) -> Self {
        let roles = Levels::default();
        for level in Level::ALL.into_iter().filter(|it| {
            levels.system() != System::Postcodes && levels.label(*it) != roles.label(*it)
        }) {
            let word = self.word("level", &roles.label(level).replace(' ', "_")).to_lowercase();
            let is_own = |key: &str| match key.split_once('.') {
                Some(("key", name)) => {
                    Dimension::named(name).and_then(Dimension::level) == Some(level)
                }
                Some(("product_about", _)) => level == Level::District,
                _ => false,
            };
            for (_, text) in self.0.iter_mut().filter(|it| is_own(it.0)) {
                let at = text
                    .to_lowercase()
                    .find(&word)
                    .filter(|at| text.get(*at..at + word.len()).is_some());
                if let Some(at) = at {
                    text.replace_range(at..at + word.len(), levels.label(level));
                }
            }
        }
        self
    }

    /// A text with each `{name}` replaced by its value; values are not searched for further names.
    ///
    /// If a macro has escaped a value already, the rest is escaped here, so that nothing is escaped twice.
    fn text(&self, key: &str, values: &Kwargs) -> Result<Value, minijinja::Error> {
        let missing = || minijinja::Error::new(ErrorKind::UndefinedError, format!("no text {key}"));
        let mut pieces = self.0.get(key).ok_or_else(missing)?.split(['{', '}']);
        let mut parts = Vec::new();
        while let Some(plain) = pieces.next() {
            parts.push(Value::from(plain));
            if let Some(name) = pieces.next() {
                parts.push(values.get::<Value>(name)?);
            }
        }
        if !parts.iter().any(Value::is_safe) {
            return Ok(parts.iter().map(Value::to_string).collect::<String>().into());
        }
        let escaped = |it: &Value| {
            if it.is_safe() { it.to_string() } else { HtmlEscape(&it.to_string()).to_string() }
        };
        Ok(Value::from_safe_string(parts.iter().map(escaped).collect()))
    }

    /// What a code of the data is called; the code itself, in plain letters, if it has no text.
    fn word(&self, section: &str, code: &str) -> String {
        self.0.get(&format!("{section}.{code}")).cloned().unwrap_or_else(|| code.replace('_', " "))
    }

    fn format(&self, key: &str) -> &str {
        self.0.get(&format!("format.{key}")).map_or("", String::as_str)
    }

    /// A number with so many decimals, and with its thousands separated.
    fn number(&self, value: f64, decimals: usize) -> String {
        let digits = format!("{:.decimals$}", value.abs());
        let (whole, part) = digits.split_once('.').unwrap_or((&digits, ""));
        let whole = pages::report::thousands(whole.parse().unwrap_or(i64::MAX));
        let sign = if value < 0.0 { "−" } else { "" };
        let point = if part.is_empty() { "" } else { self.format("decimal") };
        format!("{sign}{}{point}{part}", whole.replace(',', self.format("thousands")))
    }

    /// The `value`, `lo` and `hi` of a cell as far as its range supports them; a lower bound has no `hi`.
    fn rounded(&self, cell: &Value) -> Value {
        let field = |name: &str| cell.get_attr(name).unwrap_or_default();
        let number = |name: &str| f64::try_from(field(name)).ok();
        let end = |at: usize| f64::try_from(field("range").get_item_by_index(at).ok()?).ok();
        let value = number("value").unwrap_or_default();
        let ends = end(0).map_or((number("lo").unwrap_or(value), number("hi")), |lo| (lo, end(1)));
        let precision = Precision::of(value, ends, u8::try_from(field("decimals")).unwrap_or(0));
        let (lo, hi) = precision.outwards(ends);
        let text = |it: f64| self.number(it, precision.decimals());
        Value::from(Serde(
            serde_json::json!({ "value": text(precision.nearest(value)), "lo": text(lo), "hi": hi.map(text) }),
        ))
    }

    /// The day of the week of `2026-10-05`; empty for any other text.
    fn day_name(&self, day: &str) -> String {
        let number = day.parse::<jiff::civil::Date>().map(|it| it.weekday().to_monday_one_offset());
        number.map_or_default(|it| self.word("weekday", &it.to_string()))
    }

    /// A month `2026-10`, a day `2026-10-05` or an instant in UTC, in words.
    fn date(&self, text: &str) -> String {
        let mut parts = text.split(['-', 'T', ':']);
        let (Some(year), Some(month)) = (parts.next(), parts.next()) else {
            return text.to_owned();
        };
        let day = parts.next().map(|it| it.trim_start_matches('0'));
        let time = parts.next().zip(parts.next()).map(|it| format!(", {}:{} UTC", it.0, it.1));
        let form = self.format(if day.is_some() { "day" } else { "month" });
        let form = form.replace("{year}", year).replace("{month}", &self.word("month", month));
        form.replace("{day}", day.unwrap_or_default()) + &time.unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// The names in braces of each text.
    fn names(file: &str) -> BTreeMap<String, BTreeSet<String>> {
        let names =
            |text: &str| text.split(['{', '}']).skip(1).step_by(2).map(str::to_owned).collect();
        Texts::read(file).unwrap().0.into_iter().map(|(key, text)| (key, names(&text))).collect()
    }

    #[test]
    fn every_language_has_every_text_with_the_same_values() {
        Languages::read(
            &Levels::default(),
            &crate::pages::templates().copied().collect::<Vec<_>>(),
        )
        .unwrap();
        let english = names(TEXTS[0].1);
        for (code, file) in TEXTS {
            let own = names(file);
            let differs = |key: &&String| english.get(*key) != own.get(*key);
            let wrong: Vec<_> = english.keys().chain(own.keys()).filter(differs).collect();
            assert!(wrong.is_empty(), "{code}: {wrong:?}");
        }
    }

    #[test]
    fn templates_name_only_texts_that_exist_and_never_switch_escaping_off() {
        let known = names(TEXTS[0].1);
        for (name, source) in crate::pages::templates() {
            let calls = source.match_indices("t(\"").map(|it| source.split_at(it.0));
            for (_, call) in calls.filter(|it| !it.0.ends_with(char::is_alphabetic)) {
                let key = call.split('"').nth(1).unwrap();
                // A template completes a key that ends with a dot.
                let is_section = key.ends_with('.') && known.keys().any(|it| it.starts_with(key));
                assert!(is_section || known.contains_key(key), "{name}: {key}");
            }
            for banned in ["|safe", "| safe", "autoescape", " style=", "<style", " onclick="] {
                assert!(!source.contains(banned), "{name}: {banned}");
            }
        }
    }

    #[test]
    fn a_name_is_escaped_once_whether_or_not_a_macro_wrote_it() {
        let mut english = Language::read(TEXTS[0], &Levels::default(), &[]).unwrap();
        let source = "{% macro own() %}{{ name }}{% endmacro %}{{ t('flows.around', name=own()) }}|\
                      {{ t('places.more', shown=own(), count=name) }}";
        english.templates.add_template("own.html", source).unwrap();
        let values = serde_json::json!({ "name": "<A & B>" });
        let page = english.render("own.html", &values, &values).unwrap();
        assert_eq!(page.matches("&lt;A &amp; B&gt;").count(), 3, "{page}");
    }

    #[test]
    fn numbers_and_dates_are_written_as_each_language_writes_them() {
        let [english, spanish] = TEXTS.map(|it| Texts::read(it.1).unwrap());
        assert_eq!(english.number(-1_234_567.25, 2), "−1,234,567.25");
        assert_eq!(spanish.number(12_345.5, 1), "12.345,5");
        assert_eq!(english.date("2026-10-05T07:10:00Z"), "5 October 2026, 07:10 UTC");
        assert_eq!(english.day_name("2026-10-07"), "Wednesday");
        assert_eq!(spanish.date("2026-10"), "octubre de 2026");
    }
}
