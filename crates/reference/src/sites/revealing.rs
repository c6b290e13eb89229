//! The sites of the pack that show ethnic origin or political opinion, as seen in the operator's country. Model-labelled.
//!
//! Nearly everybody in Japan uses LINE; in Britain its audience is a map of a few communities.
//! Stored plans name the sites that the pack's own column leaves open. So that column never changes, and a site that is
//! found to be sensitive is added here.

/// Sites that are sensitive everywhere, except where the general public uses them.
struct Group {
    /// Countries, by their codes of ISO 3166.
    ordinary_in: &'static str,
    sites: &'static str,
}

const GROUPS: &[Group] = &[
    // Journals of opinion, like the New Statesman and the Morning Star in the pack.
    Group {
        ordinary_in: "",
        sites: "spectator.co.uk huffingtonpost.co.uk theatlantic.com newyorker.com",
    },
    // Food chains of one community.
    Group { ordinary_in: "", sites: "chaiiwala.co.uk pepes.co.uk" },
    // Messengers, networks and portals of one country or language.
    Group { ordinary_in: "CN HK MO", sites: "wechat.com weibo.com baidu.com bilibili.com" },
    Group { ordinary_in: "JP TH TW", sites: "line.me" },
    Group { ordinary_in: "KR", sites: "kakao.com" },
    Group { ordinary_in: "BY RU", sites: "vk.com yandex.com" },
    Group { ordinary_in: "BA BG BY CY GR ME MK PH RS UA", sites: "viber.com" },
    // News and banks that people keep when they move abroad.
    Group { ordinary_in: "IE", sites: "rte.ie irishtimes.com bankofireland.com" },
    Group { ordinary_in: "AU", sites: "abc.net.au" },
    Group { ordinary_in: "CA", sites: "cbc.ca" },
    Group { ordinary_in: "DE", sites: "dw.com" },
    Group { ordinary_in: "FR", sites: "france24.com" },
    Group {
        ordinary_in: "GB GG IM JE",
        sites: "dailyrecord.co.uk manchestereveningnews.co.uk liverpoolecho.co.uk walesonline.co.uk \
                belfasttelegraph.co.uk birminghammail.co.uk bristolpost.co.uk chroniclelive.co.uk \
                yorkshirepost.co.uk thescottishsun.co.uk scotsman.com heraldscotland.com pressandjournal.co.uk \
                thecourier.co.uk glasgowlive.co.uk glasgowtimes.co.uk edinburghlive.co.uk belfastlive.co.uk \
                dailypost.co.uk southwalesargus.co.uk mylondon.news kentonline.co.uk kentlive.news essexlive.news \
                getsurrey.co.uk devonlive.com cornwalllive.com plymouthherald.co.uk somersetlive.co.uk \
                gloucestershirelive.co.uk nottinghampost.com leicestermercury.co.uk derbytelegraph.co.uk \
                stokesentinel.co.uk coventrytelegraph.net hulldailymail.co.uk examinerlive.co.uk leeds-live.co.uk \
                gazettelive.co.uk lancs.live cambridge-news.co.uk expressandstar.com shropshirestar.com edp24.co.uk \
                eadt.co.uk theargus.co.uk dailyecho.co.uk bournemouthecho.co.uk oxfordmail.co.uk \
                thenorthernecho.co.uk theboltonnews.co.uk lancashiretelegraph.co.uk thetelegraphandargus.co.uk \
                yorkpress.co.uk thestar.co.uk yorkshireeveningpost.co.uk portsmouth.co.uk sunderlandecho.com \
                barclays.co.uk hsbc.co.uk lloydsbank.co.uk natwest.com santander.co.uk nationwide.co.uk monzo.com \
                starlingbank.com halifax.co.uk chase.co.uk firstdirect.com tescobank.com virginmoney.com \
                sainsburysbank.co.uk bankofscotland.co.uk coventrybuildingsociety.co.uk danskebank.co.uk \
                leedsbuildingsociety.co.uk metrobankonline.co.uk rbs.co.uk skipton.co.uk co-operativebank.co.uk \
                cumberland.co.uk triodos.co.uk tsb.co.uk ybs.co.uk",
    },
];

/// The sites that are sensitive in a country, such as `GB`, beyond those that the pack marks.
pub fn revealing_sites(country: &str) -> impl Iterator<Item = &'static str> {
    GROUPS
        .iter()
        .filter(move |group| group.ordinary_in.split_whitespace().all(|code| code != country))
        .flat_map(|group| group.sites.split_whitespace())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Numbering, SiteList};

    fn is_sensitive(list: &SiteList, domain: &str) -> bool {
        list.site(list.index_of(domain).expect(domain)).unwrap().sensitive
    }

    #[test]
    fn each_group_names_known_countries_and_sites_that_the_pack_leaves_open() {
        for code in GROUPS.iter().flat_map(|group| group.ordinary_in.split_whitespace()) {
            assert!(Numbering::of(code).is_some(), "{code}");
        }
        for domain in revealing_sites("ES") {
            assert!(!is_sensitive(SiteList::as_packed(), domain), "{domain}");
        }
    }

    #[test]
    fn origin_is_judged_from_the_country_and_opinion_alike_everywhere() {
        let lists = ["GB", "JP", "IE"].map(SiteList::built_in_for);
        for (domain, expected) in [
            ("line.me", [true, false, true]),
            ("wechat.com", [true; 3]),
            ("rte.ie", [true, true, false]),
            ("liverpoolecho.co.uk", [false, true, true]),
            ("spectator.co.uk", [true; 3]),
            ("newstatesman.com", [true; 3]),
            ("telegraph.co.uk", [false; 3]),
            ("theguardian.com", [false; 3]),
        ] {
            assert_eq!(
                lists.each_ref().map(|list| is_sensitive(list, domain)),
                expected,
                "{domain}"
            );
        }
    }
}
