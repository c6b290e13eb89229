//! The built-in sites of an operator outside Britain: those of the pack that are used around the world. Model-labelled.
//!
//! Example: Spain's list has `youtube.com`, and `amazon.es` in place of `amazon.co.uk`. It lacks `tesco.com`.
//! Plans name these lists, so a site may join them only when it joins the pack, at its end.

use std::collections::{BTreeMap, BTreeSet};

use super::{Site, SiteList, roles};

/// Sensitive sites are on every list without being named here. `revealing.rs` says where the last line is counted.
const WORLDWIDE: &str = "google.com news.google.com docs.google.com drive.google.com gmail.com bing.com duckduckgo.com \
    yahoo.com mail.yahoo.com microsoft.com outlook.com office.com teams.microsoft.com msn.com apple.com samsung.com \
    github.com gitlab.com stackoverflow.com mozilla.org chatgpt.com openai.com claude.ai perplexity.ai deepseek.com \
    deepl.com canva.com adobe.com figma.com dropbox.com wetransfer.com mega.nz mediafire.com notion.so trello.com \
    wordpress.com speedtest.net gsmarena.com ilovepdf.com capcut.com picsart.com archive.org whatsapp.com messenger.com \
    telegram.org zoom.us slack.com discord.com linkedin.com facebook.com instagram.com threads.com twitter.com \
    snapchat.com reddit.com tiktok.com quora.com medium.com youtube.com netflix.com disneyplus.com primevideo.com \
    hbomax.com spotify.com soundcloud.com deezer.com shazam.com imdb.com twitch.tv vimeo.com dailymotion.com fandom.com \
    aliexpress.com alibaba.com temu.com shein.com etsy.com ikea.com zara.com hm.com uniqlo.com nike.com mcdonalds.com \
    ubereats.com paypal.com dhl.com booking.com agoda.com uber.com bolt.eu waze.com moovitapp.com flightradar24.com \
    wikipedia.org duolingo.com coursera.org udemy.com scribd.com upwork.com fiverr.com accuweather.com weather.com \
    windy.com fifa.com nba.com formula1.com sofascore.com strava.com roblox.com steampowered.com playstation.com \
    xbox.com epicgames.com minecraft.net ea.com riotgames.com supercell.com king.com poki.com chess.com \
    maps.google.com gemini.google.com translate.google.com photos.google.com calendar.google.com meet.google.com \
    classroom.google.com music.youtube.com music.apple.com podcasts.apple.com tv.apple.com maps.apple.com \
    wechat.com weibo.com baidu.com bilibili.com line.me kakao.com vk.com yandex.com viber.com rte.ie irishtimes.com \
    bankofireland.com abc.net.au cbc.ca dw.com france24.com";

/// Worldwide sites that the pack has under `.co.uk`.
const UNDER_BRITISH_KEYS: [&str; 9] = [
    "airbnb",
    "amazon",
    "ebay",
    "flashscore",
    "indeed",
    "nintendo",
    "pinterest",
    "tripadvisor",
    "vinted",
];

/// The key of each such site in a country, by its British one: the country's own address, or else that under `.com`.
fn national_keys(country: &str) -> BTreeMap<String, String> {
    let ending = country.to_lowercase();
    let aliases: BTreeSet<&str> =
        roles::BUILT_IN.lines().filter(|line| line.ends_with("co.uk")).collect();
    let keys_of = |name: &str| {
        let british = format!("{name}.co.uk");
        let national = ["", "com.", "co."]
            .map(|second_level| format!("{name}.{second_level}{ending}"))
            .into_iter()
            .find(|host| aliases.contains(format!("{host},site,{british}").as_str()));
        (british, national.unwrap_or_else(|| format!("{name}.com")))
    };
    UNDER_BRITISH_KEYS.map(keys_of).into()
}

/// The roles of hosts that go with [`SiteList::used_in`].
#[must_use]
pub fn roles_for(abroad: Option<&str>) -> String {
    let Some(country) = abroad else { return roles::BUILT_IN.to_owned() };
    let mut text = roles::BUILT_IN.to_owned() + "google.co.uk,site,google.com\n";
    for (british, national) in national_keys(country) {
        text = text.replace(&format!(",site,{british}\n"), &format!(",site,{national}\n"));
        text += &format!("{british},site,{national}\n");
    }
    text
}

impl SiteList {
    /// What an operator keeps of a built-in list: all of it, unless its country is `abroad`.
    #[doc(hidden)]
    #[must_use]
    pub fn used_in(self, abroad: Option<&str>) -> Self {
        let Some(country) = abroad else { return self };
        let (keys, worldwide) =
            (national_keys(country), WORLDWIDE.split(' ').collect::<BTreeSet<_>>());
        let mut list = Self::of(Vec::new());
        for (position, site) in (0..).zip(&self.sites) {
            let is_kept = site.sensitive || worldwide.contains(site.domain.as_str());
            let Some(domain) = keys.get(&site.domain).or(is_kept.then_some(&site.domain)) else {
                continue;
            };
            let kept = list.put(Site { domain: domain.clone(), ..site.clone() });
            if let Some(code) = self.iab_codes.get(&site.category) {
                list.set_iab_code(site.category.clone(), code.clone());
            }
            if let Some(brand) = self.brands.get(&position) {
                list.set_brand(kept, brand.clone());
                list.owners
                    .extend(self.owners.get(brand).map(|owner| (brand.clone(), owner.clone())));
            }
        }
        list
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Country;

    #[test]
    fn no_country_counts_a_british_address_or_loses_a_sensitive_site() {
        for domain in WORLDWIDE.split(' ') {
            assert!(SiteList::as_packed().index_of(domain).is_some(), "{domain}");
        }
        for country in Country::all().iter().filter(|country| !country.is_british()).step_by(7) {
            let whole = SiteList::built_in_for(country.code);
            let (sensitive, open): (Vec<_>, Vec<_>) = whole
                .clone()
                .used_in(Some(country.code))
                .sites
                .into_iter()
                .partition(|site| site.sensitive);
            assert!(open.len() > 100 && open.iter().all(|site| !site.domain.contains(".uk")));
            assert!(whole.sites.iter().filter(|site| site.sensitive).eq(&sensitive));
        }
    }

    #[test]
    fn a_worldwide_site_has_the_address_of_the_country_and_keeps_its_hosts() {
        let amazon = |country| national_keys(country).remove("amazon.co.uk").unwrap();
        assert_eq!(
            ["ES", "BR", "JP", "BD"].map(amazon),
            ["amazon.es", "amazon.com.br", "amazon.co.jp", "amazon.com"]
        );
        assert!(roles_for(Some("ES")).contains("\nmedia-amazon.com,site,amazon.es\n"));
    }
}
