//! The countries of mobile networks, which tables of visitors from abroad name by their code.

use crate::pack;

/// The English name of the country with a mobile country code, such as `208`.
#[doc(hidden)]
#[must_use]
pub fn country_of_mcc(code: &str) -> Option<&'static str> {
    let mut listed = pack::NETWORKS.lines().filter_map(|line| line.split_once(';'));
    listed.find(|(listed_code, _)| *listed_code == code).map(|(_, country)| country)
}

#[cfg(test)]
mod tests {
    use super::country_of_mcc;

    #[test]
    fn a_shared_code_names_its_main_country() {
        let names = ["208", "234", "001"].map(country_of_mcc);
        assert_eq!(names, [Some("France"), Some("United Kingdom"), None]);
    }
}
