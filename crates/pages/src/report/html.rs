//! Text that is safe to print in a page.
//!
//! Only a literal of the source enters as markup; everything else is escaped on the way in, so a
//! hostile site or district name stays a name.

/// Markup under construction.
#[derive(Clone, Debug, Default)]
#[must_use]
pub struct Html(String);

impl AsRef<str> for Html {
    fn as_ref(&self) -> &str {
        &self.0
    }
}

impl Html {
    /// Markup that the source spells out.
    pub fn of(markup: &'static str) -> Self {
        Self(markup.to_owned())
    }

    /// Adds markup that the source spells out.
    pub fn raw(mut self, markup: &'static str) -> Self {
        self.0.push_str(markup);
        self
    }

    /// Adds `text`, escaped for elements and quoted attributes.
    pub fn text(mut self, text: &str) -> Self {
        for letter in text.chars() {
            match letter {
                '<' => self.0.push_str("&lt;"),
                '>' => self.0.push_str("&gt;"),
                '&' => self.0.push_str("&amp;"),
                '"' => self.0.push_str("&quot;"),
                '\'' => self.0.push_str("&#39;"),
                other => self.0.push(other),
            }
        }
        self
    }

    /// Adds what `row` makes of each item, in order.
    pub fn each<T>(self, items: &[T], row: impl Fn(Self, &T) -> Self) -> Self {
        items.iter().fold(self, row)
    }

    /// Adds a text cell.
    pub fn cell(self, text: &str) -> Self {
        self.raw("<td>").text(text)
    }

    /// Adds the heading cell of a row.
    pub fn head(self, text: &str) -> Self {
        self.raw("<th scope=row>").text(text)
    }

    /// Adds a number cell.
    pub fn figure(self, text: &str) -> Self {
        self.raw("<td class=n>").text(text)
    }

    /// The markup.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}
