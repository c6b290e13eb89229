//! Q06: WHERE chooses bins.

use super::Rule;
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q06,
    title: "WHERE joins conditions by AND; each condition selects values of one column.",
    why: "An OR over two columns can isolate the one person who makes the difference. So can a value that is not on \
          a public list.",
    refused: "SELECT COUNT(*) FROM visit WHERE site = 'bbc.co.uk' OR hour = 8",
    instead: "SELECT COUNT(*) FROM visit WHERE site IN ('bbc.co.uk') AND hour BETWEEN 8 AND 9",
    way: "write one condition for each column, joined by AND",
};
