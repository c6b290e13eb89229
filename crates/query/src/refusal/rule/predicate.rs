//! Q06: WHERE chooses bins.

use super::Rule;
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q06,
    title: "A column is compared with values of its public list.",
    why: "Any other value is a mistake that would be charged and count nobody.",
    refused: "SELECT COUNT(*) FROM visit WHERE site = 'bbc.com'",
    instead: "SELECT COUNT(*) FROM visit WHERE site = 'bbc.co.uk'",
    way: "use a value of the column's list; DESCRIBE with the name of the view explains its columns",
};
