//! A page whose script is a file beside it. The script is nine tenths of a day's page, and the same every day.

/// A page in two files.
#[doc(hidden)]
#[non_exhaustive]
pub struct ScriptApart<'page> {
    /// Its tables can be read without the script.
    pub page: String,
    /// What [`Self::FILE`] must hold.
    pub script: &'page str,
}

impl<'page> ScriptApart<'page> {
    /// The name under which the page looks for its script.
    pub const FILE: &'static str = publication::REPORT_SCRIPT;

    /// Splits what [`super::render`] gave; none if it has no script. Texts of the data are escaped, so they hold no tag.
    #[must_use]
    pub fn of(whole: &'page str) -> Option<Self> {
        let (before, rest) = whole.split_once("<script>")?;
        let (script, after) = rest.rsplit_once("</script>")?;
        let file = Self::FILE;
        let before = before
            .replacen("script-src 'unsafe-inline'", "script-src 'unsafe-inline' 'self' file:", 1)
            .replacen("which is inside this page", "which lies beside this page", 1)
            .replacen(
                "This page is one file. It loads nothing,",
                &format!(
                    "This page draws with {file}, which must lie beside it. It loads nothing else,"
                ),
                1,
            );
        Some(Self { page: format!("{before}<script src=\"{file}\"></script>{after}"), script })
    }
}
