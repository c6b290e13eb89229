//! Flags and codes that a record encodes in its own way: as a start date, or as two yes/no columns.

use super::{Draft, Lines, quoted};
use crate::readers::infer::profile::Profile;
use crate::readers::infer::words::{self, plain};
use crate::record::schema::Column;

impl Draft {
    /// Proposes columns that are encoded this way; returns whether there were any.
    pub(super) fn parted(&self, column: &Column, lines: &mut Lines) -> bool {
        match column.name {
            "opt_out" => self.since(column, lines),
            "sim_role" if self.find(column).is_none() => self.two_flags(column, lines),
            _ => false,
        }
    }

    /// `opted_out_at`: a person with a date there objected, and a person without one did not.
    fn since(&self, column: &Column, lines: &mut Lines) -> bool {
        let is_day = |it: &Profile| {
            (it.dates().is_some() || it.instants().is_some()) && it.values.len() < it.rows
        };
        let Some(found) = self.called(column.name, is_day).filter(|it| is_day(it)) else {
            return false;
        };
        lines.columns.push(format!(
            "{} = {}   # a date in this column means that the person objected",
            column.name,
            quoted(&found.name)
        ));
        lines.values.push(format!("{} = {{ true = [\"*\"], false = [\"\"] }}", column.name));
        lines.used.insert(found.name.clone());
        true
    }

    /// `is_m2m` and `is_business`: both are read as one, and each pair of answers has its meaning.
    fn two_flags(&self, column: &Column, lines: &mut Lines) -> bool {
        let names: Vec<String> = self.columns.iter().map(|it| plain(&it.name)).collect();
        let spoken = words::spoken(&names);
        let Some(flag) = crate::record::schema::Class::Customers.column("opt_out") else {
            return false;
        };
        // A flag that is named after one of the codes, and its words for yes and no.
        let of_code = |code: &str| {
            self.columns.iter().filter(|it| !lines.used.contains(&it.name)).find_map(|it| {
                let is_called = words::names(code)
                    .any(|name| name.len() >= 3 && plain(&it.name).contains(name));
                let texts: Vec<&str> = it.words().into_iter().map(|it| it.0).collect();
                let meanings = words::meanings(flag, &texts, &spoken);
                let says = |what: &str| {
                    let at = meanings.iter().position(|it| it.len() == 1 && it.contains(what))?;
                    texts.get(at).map(|it| it.to_uppercase())
                };
                (is_called && texts.len() == 2)
                    .then(|| Some((it, says("true")?, says("false")?)))?
            })
        };
        let (Some(machine), Some(firm)) = (of_code("m2m"), of_code("business")) else {
            return false;
        };
        if machine.0.name == firm.0.name {
            return false;
        }
        let [(first, m_yes, m_no), (second, b_yes, b_no)] = [machine, firm];
        lines.columns.push(format!(
            "{} = [{}, {}]   # both columns are read as one value",
            column.name,
            quoted(&first.name),
            quoted(&second.name)
        ));
        lines.values.push(format!(
            "{} = {{ m2m = [\"{m_yes}-{b_yes}\", \"{m_yes}-{b_no}\"], business = [\"{m_no}-{b_yes}\"], phone = [\"{m_no}-{b_no}\"] }}",
            column.name
        ));
        lines.used.extend([first.name.clone(), second.name.clone()]);
        true
    }
}
