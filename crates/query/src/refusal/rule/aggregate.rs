//! Q10: the aggregates that have a bounded answer.

use super::Rule;
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q10,
    title: "You can count people, sum rows and minutes, and calculate quantiles of minutes.",
    why: "MIN, MAX, arrays and sketches return the value of one person, and an unlimited sum depends on the most \
          active person.",
    refused: "SELECT area, MAX(hour) FROM presence GROUP BY area",
    instead: "SELECT area, COUNT(DISTINCT subscriber_id), COUNT(*) FROM presence GROUP BY area",
    way: "use one of these; group by the column to see its values",
};
