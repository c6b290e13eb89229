//! Proposes what a log of web records is, from its hosts and its other columns.

use std::collections::BTreeSet;

use reference::roles::{BUILT_IN, HostFact, facts};
use reference::{HostKind, domains_of};

use super::Draft;
use crate::record::schema::Class;

/// Fewer records may lack embedded hosts by chance.
const RECORDS_MIN: usize = 50;

/// About 2 % of a panel's page views go to hosts that only serve others, and over a third of a probe's flows do.
const SERVING_PERCENT_MAX: usize = 10;

/// Types of questions and codes of answers (RFC 1035, RFC 3596, RFC 2308), which no other log has.
const DNS_VALUES: [&str; 3] = ["aaaa", "noerror", "nxdomain"];
const DNS_COLUMNS: [&str; 5] = ["qname", "qtype", "rcode", "query", "dns"];

impl Draft {
    /// The line of the key `log`.
    pub(super) fn log_kind(&self) -> Option<String> {
        let column = |name: &str| self.find(Class::Web.column(name)?);
        let hosts = &column("host")?.values;
        let of_dns = self.columns.iter().find(|profile| {
            let name = profile.name.to_lowercase();
            let is_filled = 10 * profile.values.len() >= 9 * profile.rows;
            is_filled
                && (name.split(['_', ' ', '.']).any(|word| DNS_COLUMNS.contains(&word))
                    || profile
                        .values
                        .iter()
                        .any(|value| DNS_VALUES.contains(&&*value.to_lowercase())))
        });
        if let Some(profile) = of_dns {
            return Some(format!(
                "log = \"dns\"   # inferred from the column {}",
                super::quoted(&profile.name)
            ));
        }
        if hosts.len() < RECORDS_MIN {
            return Some(
                "# log = \"flows\"   # or \"page_views\" or \"dns\": too few rows to tell"
                    .to_owned(),
            );
        }
        let serves_others = |fact: &HostFact<'_>| {
            matches!(
                fact,
                HostFact::Vendor | HostFact::Kind(HostKind::ThirdParty | HostKind::Background)
            )
        };
        let serving: BTreeSet<&str> =
            facts(BUILT_IN).filter(|(_, fact)| serves_others(fact)).map(|(host, _)| host).collect();
        let is_serving = |host: &&String| {
            // A proxy's log has ports, or whole addresses.
            let address =
                host.split_once("://").map_or(host.as_str(), |(_, rest)| rest).to_lowercase();
            let name = address.split([':', '/']).next().unwrap_or_default().trim_end_matches('.');
            domains_of(name).any(|domain| serving.contains(domain))
        };
        let percent = 100 * hosts.iter().filter(is_serving).count() / hosts.len();
        let kind = match column("bytes").or_else(|| column("duration_s")) {
            _ if percent <= SERVING_PERCENT_MAX => "page_views",
            Some(_) => "flows",
            None => "dns",
        };
        Some(format!(
            "log = \"{kind}\"   # {percent} % of the records go to advertising, delivery or background hosts"
        ))
    }
}
