//! Proposed mappings of operators whose files nobody has seen: what is read, and what is asked.

use std::fs;

use ingest::{Adoption, Proposal, adopt_mappings, infer};
use jiff::tz::TimeZone;
use tempfile::TempDir;

use super::fixture::{CUSTOMERS, World, adult};

/// The proposals for some files.
fn propose(files: &[(&str, &[u8])]) -> Vec<Proposal> {
    let folder = TempDir::new().unwrap();
    let paths = files.iter().map(|(name, bytes)| {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, bytes).unwrap();
        path
    });
    infer(&paths.collect::<Vec<_>>(), &TimeZone::UTC).unwrap()
}

/// One file is of a class, has these lines in its proposal, and leaves this many questions.
fn check(name: &str, text: &str, class: &str, lines: &[&str], open: usize) {
    let proposal = propose(&[(name, text.as_bytes())]).remove(0);
    assert_eq!(proposal.class, Some(class), "{}", proposal.text);
    for line in lines {
        assert!(proposal.text.contains(line), "no `{line}` in:\n{}", proposal.text);
    }
    assert_eq!(proposal.open.len(), open, "{:?}\n{}", proposal.open, proposal.text);
}

/// A header and ten rows of it.
fn rows(header: &str, row: impl Fn(usize) -> String) -> String {
    let rows: Vec<String> = (0..10).map(row).collect();
    format!("{header}\n{}\n", rows.join("\n"))
}

#[test]
fn customers_of_many_countries_are_understood() {
    let hungarian =
        rows("Telefonszám;Ügyfélszám;Neme;Születési dátum;Irányítószám", |it| {
            format!("3630123456{it};U{it};{};198{it}.03.2{it}.;1051", ["N", "F"][it % 2])
        });
    let lines = [
        "subscriber_id = \"Telefonszám\"",
        "account_id = \"Ügyfélszám\"",
        "birth_year = \"Születési dátum\"",
        "date = [\"%Y.%m.%d.\"]",
        "postcode = \"Irányítószám\"",
    ];
    // Who holds the contract, what SIMs are for and who objects: no column has this.
    check("ugyfelek.csv", &hungarian, "customers", &lines, 3);
    check("ugyfelek.csv", &hungarian, "customers", &["F = [\"N\"]", "M = [\"F\"]"], 3);
    let dutch = rows("telefoonnummer,klantnummer,geslacht,geboortedatum,postcode", |it| {
        format!("3161234567{it},K{it},{},2{it}-03-198{it},1011 AB", ["V", "M"][it % 2])
    });
    check("klanten.csv", &dutch, "customers", &["F = [\"V\"]", "date = [\"%d-%m-%Y\"]"], 3);
    let polish = rows("numer telefonu,nr umowy,płeć,data urodzenia,kod pocztowy", |it| {
        format!("4850112345{it},U{it},{},198{it}-03-01,00-950", ["K", "M"][it % 2])
    });
    check("klienci.csv", &polish, "customers", &["F = [\"K\"]", "postcode = \"kod pocztowy\""], 3);
    let indonesian = rows("nomor hp,nomor kontrak,jenis kelamin,tanggal lahir,consent", |it| {
        format!("62812345678{it},K{it},{},1{it}/03/1985,{}", ["P", "L"][it % 2], ["Y", "T"][it % 2])
    });
    let lines = ["F = [\"P\"]", "M = [\"L\"]", "consent_vas = { false = [\"T\"], true = [\"Y\"] }"];
    check("pelanggan.csv", &indonesian, "customers", &lines, 3);
    // It is unknown whether V is a woman, as in Dutch, or a man, as in Lithuanian.
    let unknown = rows("msisdn,account,gender,dob,zip", |it| {
        format!("3161234567{it},K{it},{},198{it}-03-01,1011", ["V", "M"][it % 2])
    });
    check("customers.csv", &unknown, "customers", &["TO DECIDE: what \"V\" means"], 5);
}

#[test]
fn events_of_many_countries_are_understood() {
    let turkish = rows("Abone No;Tarih;Saat;Baz İstasyonu", |it| {
        format!("90532123456{it};0{}.10.2026;1{it}:05;3400{it}", it % 9 + 1)
    });
    let lines = ["time = \"%d.%m.%Y %H:%M\"", "time = [\"Tarih\", \"Saat\"]", "delimiter = \";\""];
    check("cdr_20261005.csv", &turkish, "events", &lines, 0);
    let japanese = rows("電話番号,日時,基地局", |it| {
        format!("8190123456{it:02},2026/10/05 1{it}:05:00,T{it}")
    });
    check("cdr.csv", &japanese, "events", &["time = \"%Y/%m/%d %H:%M:%S\""], 0);
    // Clocks of twelve hours with an invisible blank, and numbers for hours.
    let american = rows("phone,call date,cell id", |it| {
        format!("2015550{it:03},10/1{it}/2026 {}:05\u{202f}PM,T{it}", it + 1)
    });
    check("cdr.csv", &american, "events", &["time = \"%m/%d/%Y %I:%M %p\""], 0);
    let indian = rows("A Party|Call Date|Call Time|Cell ID", |it| {
        format!("91987650000{it}|05-Oct-2026|0{}:05:00 PM|D1", it % 9 + 1)
    });
    let lines = ["footer = 1", "time = \"%d-%b-%Y %I:%M:%S %p\""];
    check("cdr.txt", &format!("{indian}Total|10||\n"), "events", &lines, 0);
    let numbers = rows("msisdn,date,time,cell", |it| {
        format!("44770090000{it},20261005,{}3000,T{it}", it + 1)
    });
    check("cdr.csv", &numbers, "events", &["time = \"%Y%m%d %H%M%S\""], 0);
}

#[test]
fn whoever_was_called_is_not_the_subscriber() {
    for (called, caller) in [
        ("numero_b", "numero_a"),
        ("msisdn_b", "msisdn_a"),
        ("RUFNUMMER_B", "RUFNUMMER_A"),
        ("b_number", "a_number"),
        ("called_msisdn", "calling_msisdn"),
        ("callee", "caller"),
        ("destino", "origen"),
    ] {
        let text = rows(&format!("{called},{caller},event_time,cell_id"), |it| {
            format!("4860110000{it},4860110079{it},2026-10-05 1{it}:00:00,W{it}")
        });
        check("cdr.csv", &text, "events", &[&format!("subscriber_id = \"{caller}\"")], 0);
    }
}

#[test]
fn a_list_with_those_who_agree_is_not_one_of_objections_alone() {
    let list = |header: &str, words: [&str; 2]| {
        rows(header, |it| format!("4860110000{it},{}", words[usize::from(it > 3)]))
    };
    let status = list("msisdn,status", ["OPT-OUT", "OPT-IN"]);
    let lines = ["opt_out = \"status\"", "true = [\"OPT-OUT\"], false = [\"OPT-IN\"]"];
    check("optout.csv", &status, "opt_out", &lines, 0);
    let lines = ["opt_out = \"consent\"", "opt_out = { true = [\"N\"], false = [\"Y\"] }"];
    check("optout.csv", &list("msisdn,consent", ["N", "Y"]), "opt_out", &lines, 0);
    let lines = ["opt_out = { true = [\"0\"], false = [\"1\"] }"];
    check("optout.csv", &list("msisdn,consent", ["0", "1"]), "opt_out", &lines, 0);
    let unknown = list("msisdn,status", ["zzz", "qqq"]);
    check("optout.csv", &unknown, "opt_out", &["TO DECIDE: which values of status"], 1);
}

#[test]
fn homes_come_before_bills_and_a_name_tells_the_unit() {
    let people =
        rows("msisdn,account_id,gender,date_of_birth,billing_postcode,home_postcode", |it| {
            format!("4860110000{it},A{it},F,198{it}-03-01,00-00{it},30-00{it}")
        });
    check("customers.csv", &people, "customers", &["postcode = \"home_postcode\""], 3);
    let hits = rows("msisdn,time,host,duration_ms", |it| {
        format!("4860110000{it},2026-10-05T1{it}:00:00Z,www.example.org,{it}000")
    });
    let lines = ["duration_s = \"duration_ms\"", "duration = \"milliseconds\""];
    check("web.csv", &hits, "web", &lines, 0);
}

#[test]
fn a_table_in_parts_is_one_mapping_and_an_old_encoding_is_found_by_its_names() {
    let part = |it: usize| format!("msisdn,event_time,cell_id\n44770090000{it},1791189000000,T1\n");
    let (first, second) = (part(1), part(2));
    let proposals = propose(&[
        ("cdr/day=2026-10-05/part-00000-aa-c000.csv", first.as_bytes()),
        ("cdr/day=2026-10-06/part-00001-bb-c000.csv", second.as_bytes()),
    ]);
    assert_eq!(proposals.len(), 1);
    assert_eq!(patterns(&proposals[0]), ["**/cdr/**/part-*.csv"]);
    let russian = rows("телефон;дата рождения;пол;договор", |it| {
        format!("7912345678{it};0{}.03.1985;{};D{it}", it % 9 + 1, ["Ж", "М"][it % 2])
    });
    let cyrillic: Vec<u8> = russian
        .chars()
        .map(|it| match u32::from(it) {
            code @ 0x410..=0x44f => u8::try_from(code - 0x410 + 0xc0).unwrap(),
            code => u8::try_from(code).unwrap(),
        })
        .collect();
    let proposal = propose(&[("clients.csv", &cyrillic)]).remove(0);
    for line in ["encoding = \"windows-1251\"", "gender = \"пол\"", "F = [\"Ж\"]"] {
        assert!(proposal.text.contains(line), "no `{line}` in:\n{}", proposal.text);
    }
}

#[test]
fn what_joins_people_is_never_a_date_a_name_or_a_guess() {
    let people = |columns: &str, own: fn(usize) -> String| {
        rows(&format!("msisdn;{columns};datum_narozeni;pohlavi;psc"), |it| {
            format!("42060212345{it};{};198{it}-03-01;{};11000", own(it), ["Z", "M"][it % 2])
        })
    };
    let dates = people("smlouva_od;cislo_uctu", |it| format!("2024-03-0{};90{it}1", it % 3 + 1));
    let lines = ["account_id = \"cislo_uctu\"", "start_date = \"smlouva_od\""];
    check("zakaznici.csv", &dates, "customers", &lines, 3);
    let dates =
        people("contrato_desde;numero_cuenta", |it| format!("2024030{};90{it}1", it % 3 + 1));
    check("clientes.csv", &dates, "customers", &["account_id = \"numero_cuenta\""], 3);
    // Namesakes are two people, and a kind of contract is nobody.
    let names =
        people("zakaznik;smlouva_typ", |it| format!("Jan Novak{};P{}", " ".repeat(it % 2), it % 2));
    check("zakaznici.csv", &names, "customers", &["# account_id = "], 4);
    // A customer has several contracts.
    let contracts = people("contract_no;customer_no", |it| format!("C{it}1;K{}", it / 2));
    check("customers.csv", &contracts, "customers", &["account_id = \"customer_no\""], 3);
    // Neither is named like an account, and either may be one.
    let unknown = people("smlouva_kod;klic_platce", |it| format!("S{it}1;K{it}2"));
    let question = "# TO DECIDE: whether smlouva_kod or klic_platce links the SIMs of one customer";
    check("zakaznici.csv", &unknown, "customers", &[question, "# account_id = "], 4);
}

#[test]
fn a_second_number_in_a_list_is_asked_about() {
    let list = |header: &str| rows(header, |it| format!("42060212345{it};42077700099{}", it % 2));
    for (header, open) in [
        ("telefon_sluzby;kontaktni_telefon", 1),
        ("kontaktni_telefon;telefon_sluzby", 1),
        ("agent_msisdn;customer_msisdn", 1),
        ("telefono;movil", 1),
        ("msisdn;msisdn_2", 1),
        ("msisdn;contact_phone", 0),
    ] {
        check("optout.csv", &list(header), "opt_out", &[], open);
    }
}

#[test]
fn files_of_people_agree_on_one_kind_of_id() {
    let people = rows("imsi,msisdn,account_id,gender,dob", |it| {
        format!("23030000000000{it},42060212345{it},A{it},F,198{it}-03-01")
    });
    let events = |id: &str| {
        rows(&format!("{id},event_time,cell_id"), |it| {
            format!("23030000000000{it},2026-10-05T1{it}:00:00Z,W{it}")
        })
    };
    for id in ["imsi", "msisdn"] {
        let events = events(id);
        let proposals =
            propose(&[("customers.csv", people.as_bytes()), ("cdr.csv", events.as_bytes())]);
        for it in proposals {
            assert!(it.text.contains(&format!("\nsubscriber_id = \"{id}\"")), "{}", it.text);
        }
    }
}

#[test]
fn a_duration_without_a_unit_is_asked_about() {
    let hits = |of: &str| {
        rows("msisdn;time;host;duration", |it| {
            format!(
                "4860110000{it};2026-10-05T1{it}:00:00Z;www.example.org;{}",
                of.replace('9', &it.to_string())
            )
        })
    };
    let question = "# TO DECIDE: whether duration is in seconds or milliseconds: half of its values are over 1517";
    check("web.csv", &hits("1917").replace(";1017", ";1517"), "web", &[question], 1);
    check("web.csv", &hits("00:00:09"), "web", &[], 0);
}

#[test]
fn a_region_is_no_country() {
    let places = rows("psc;obec;okres;kraj;lat;lon", |it| {
        format!("1{it}000;Obec {it};Okres {};Kraj {};50.{it};14.{it}", it / 2, it / 4)
    });
    let lines = ["district = \"obec\"", "area = \"okres\"", "region = \"kraj\"", "# country = "];
    check("obce.csv", &places, "zones", &lines, 1);
}

#[test]
fn what_may_be_an_objection_or_a_place_is_asked_for_and_not_passed_over() {
    let people = rows("msisdn;account;dob;do_not_contact;opt_in", |it| {
        format!("4860110000{it};9{it};198{it}-01-01;{};Y", ["Y", "N"][it % 2])
    });
    let question =
        "needs no opt-out column; or whether objections are recorded in do_not_contact, opt_in";
    check("people.csv", &people, "customers", &[question], 3);
    let masts =
        rows("cell_id;x;y;valid_from", |it| format!("W{it};52013{it};18012{it};2020-01-01"));
    check("masts.csv", &masts, "cells", &["X and Y of a national grid"], 1);
}

#[test]
fn the_network_s_own_number_comes_before_whoever_called() {
    let calls = |header: &str, way: [&str; 2]| {
        rows(&format!("{header},call_type,start_time,cell_id"), |it| {
            let numbers =
                ["4860110000", "4860110079", "4860110000"].map(|own| format!("{own}{it}"));
            let numbers = numbers[..header.split(',').count()].join(",");
            format!("{numbers},{},2026-10-05 1{it}:00:00,W{it}", way[it % 2])
        })
    };
    for header in [
        "calling_number,called_number,served_msisdn",
        "calling_number,called_number,msisdn",
        "servedMSISDN,calling_number,called_number",
    ] {
        let served = header.split(',').find(|it| it.to_lowercase().contains("msisdn")).unwrap();
        let line = format!("\nsubscriber_id = \"{served}\"");
        check("cdr.csv", &calls(header, ["MOC", "MTC"]), "events", &[&line], 0);
    }
    let question = "# TO DECIDE: whose number caller is in rows of incoming calls";
    check("cdr.csv", &calls("caller,callee", ["MOC", "MTC"]), "events", &[question], 1);
    check("cdr.csv", &calls("caller,callee", ["out", "in"]), "events", &[question], 1);
    check("cdr.csv", &calls("caller,callee", ["voice", "sms"]), "events", &[], 0);
}

#[test]
fn a_time_is_of_its_start_and_of_the_zone_in_its_name() {
    let events = |header: &str| {
        rows(&format!("{header},msisdn,cell_id"), |it| {
            format!("2026-10-01 23:50:00,2026-10-05 1{it}:00:00,4860110000{it},W{it}")
        })
    };
    let check = |header: &str, line: &str, open| {
        check("cdr.csv", &events(header), "events", &[line], open);
    };
    check(
        "timestamp,event_start",
        "# TO DECIDE: whether timestamp or event_start is the time of the rows",
        1,
    );
    check("load_time,start_time", "\ntime = \"start_time\"", 0);
    check("export_date,start_time_utc", "zone = \"UTC\"", 0);
    check("export_date,start_time", "zone = \"local\"", 0);
}

#[test]
fn an_old_encoding_without_names_is_told_by_its_letters() {
    let names =
        ["Győr", "Fertő", "Tűrje", "Hőgyész", "Főt", "Kőszeg", "Mezőkövesd", "Bő", "Üröm", "Ősi"];
    let places = rows("postcode,town,region,lat,lon", |it| {
        format!("{},{},Dunántúl,47.{it},17.{it}", 9_000 + it, names[it])
    });
    let bytes: Vec<u8> = places
        .chars()
        .map(|it| match it {
            'ő' => 0xf5,
            'ű' => 0xfb,
            'Ő' => 0xd5,
            other => u8::try_from(u32::from(other)).unwrap(),
        })
        .collect();
    let proposal = propose(&[("places.csv", &bytes)]).remove(0);
    assert!(proposal.text.contains("encoding = \"windows-1250\""), "{}", proposal.text);
}

#[test]
fn a_consent_to_something_else_is_asked_about() {
    let people = |consents: &str| {
        rows(&format!("msisdn,account_id,dob,{consents}"), |it| {
            let said = vec![["Y", "N"][it % 2]; consents.split(',').count()].join(",");
            format!("4860110000{it},A{it},198{it}-03-01,{said}")
        })
    };
    check("customers.csv", &people("consent"), "customers", &["consent_vas = \"consent\""], 3);
    for other in ["marketing_consent", "marketing_consent,profiling_consent"] {
        check("customers.csv", &people(other), "customers", &["# consent_vas = "], 4);
    }
}

#[test]
fn a_flag_with_a_word_more_may_say_the_opposite_and_is_asked_about() {
    let people = |column: &str, words: [&str; 2]| {
        rows(&format!("msisdn,gender,birth_year,{column}"), |it| {
            format!("4860110000{it},F,198{it},{}", words[usize::from(it > 3)])
        })
    };
    for column in ["no_objection", "has_not_objected", "kein_widerspruch", "opt_out_paper_bill"] {
        let proposal = propose(&[("customers.csv", people(column, ["Y", "N"]).as_bytes())]);
        let open = proposal[0].open.join("\n");
        assert!(
            open.contains(&format!("whether {column} is true for a person who objects")),
            "{column}: {open}"
        );
        assert!(!proposal[0].text.contains(&format!("\nopt_out = \"{column}\"")));
    }
    for column in ["opt_out", "opt_out_flag", "customer_opted_out"] {
        let proposal = propose(&[("customers.csv", people(column, ["Y", "N"]).as_bytes())]);
        assert!(proposal[0].text.contains(&format!("\nopt_out = \"{column}\"")), "{column}");
    }
    // ναι and όχι in Latin letters, or oui and non.
    let proposal = propose(&[("customers.csv", people("opt_out", ["N", "O"]).as_bytes())]);
    assert!(
        proposal[0].open.iter().any(|it| it.contains("what \"N\" means")),
        "{:?}",
        proposal[0].open
    );
}

#[test]
fn names_of_any_language_are_written_as_they_are() {
    let calls = rows(
        "หมายเลขโทรศัพท์|CALLED_NO|START_DATE|START_TIME|TAC|ECI",
        |it| format!("6681014250{it}|6681014259{it}|20261005|1{it}3000|11|2{it}"),
    );
    let lines = ["\"หมายเลขโทรศัพท์\"", "time = [\"START_DATE\", \"START_TIME\"]"];
    let proposal = propose(&[("cdr.csv", calls.as_bytes())]).remove(0);
    for line in lines {
        assert!(proposal.text.contains(line), "no `{line}` in:\n{}", proposal.text);
    }
}

#[test]
fn what_a_file_has_of_its_own_is_proposed_or_asked() {
    let people = |header: &str, more: &dyn Fn(usize) -> String| {
        rows(&format!("msisdn,account_id,dob,{header}"), |it| {
            format!("4860110000{it},A{it},198{it}-03-01,{}", more(it))
        })
    };
    let since = people("opted_out_at", &|it| {
        if it % 3 == 0 { "2026-05-03".to_owned() } else { String::new() }
    });
    check(
        "customers.csv",
        &since,
        "customers",
        &["opt_out = { true = [\"*\"], false = [\"\"] }"],
        2,
    );
    let flags = people("is_m2m,is_business", &|it| {
        format!("{},{}", ["N", "Y"][it % 2], ["Y", "N", "N"][it % 3])
    });
    let lines = [
        "sim_role = [\"is_m2m\", \"is_business\"]",
        "m2m = [\"Y-Y\", \"Y-N\"], business = [\"N-Y\"], phone = [\"N-N\"]",
    ];
    check("customers.csv", &flags, "customers", &lines, 2);
    let escaped = people("address", &|it| format!("\"Calle \\\"Sol\\\" {it}, bajo\""));
    check("customers.csv", &escaped, "customers", &["escape = \"\\\\\""], 3);
    let events = |when: &dyn Fn(usize) -> String| {
        let own = (0..30).map(|it| format!("{},48601100{it:03},W{it}", when(it)));
        format!("event_time,msisdn,cell_id\n{}\n", own.collect::<Vec<_>>().join("\n"))
    };
    let spanish = events(&|it| format!("{:02}-DIC-26 08.{it:02}.10", it % 28 + 1));
    check(
        "cdr.csv",
        &spanish,
        "events",
        &["months = [\"ene\", \"feb\"", "time = \"%d-%b-%y %H.%M.%S\""],
        0,
    );
    let hourly = events(&|it| format!("2026-12-01 {:02}:00:00", it % 24));
    check("cdr.csv", &hourly, "events", &["resolution = \"1h\""], 0);
    let first = events(&|it| format!("09:{it:02}:33 19.10.2026."));
    check("cdr.csv", &first, "events", &["time = \"%H:%M:%S %d.%m.%Y.\""], 0);
    let web = |length: &dyn Fn(usize) -> String| {
        rows("event_time,msisdn,host,duration", |it| {
            format!("2026-12-01 08:0{it}:10,4860110000{it},www.example{it}.org,{}", length(it))
        })
    };
    check("web.csv", &web(&|it| format!("05:3{it}")), "web", &["# duration = \"mm:ss\""], 1);
    check("web.csv", &web(&|it| format!("9{it}:30")), "web", &["\nduration = \"mm:ss\""], 0);
}

#[test]
fn the_zone_of_times_in_parquet_is_asked_for() {
    use std::sync::Arc;

    use arrow::array::{ArrayRef, RecordBatch, StringArray, TimestampMicrosecondArray};

    let texts = |of: &str| -> ArrayRef {
        Arc::new((0..10).map(|it| Some(format!("{of}{it}"))).collect::<StringArray>())
    };
    let times = (0..10).map(|it| 1_791_189_000_000_000 + it * 61_000_000).collect::<Vec<i64>>();
    let times: ArrayRef = Arc::new(TimestampMicrosecondArray::from(times));
    let columns = [("event_time", times), ("msisdn", texts("4860110000")), ("cell_id", texts("W"))];
    let rows = RecordBatch::try_from_iter(columns).unwrap();
    let mut bytes = Vec::new();
    let mut writer = parquet::arrow::ArrowWriter::try_new(&mut bytes, rows.schema(), None).unwrap();
    writer.write(&rows).unwrap();
    writer.close().unwrap();
    let proposal = propose(&[("cdr.parquet", &bytes)]).remove(0);
    assert!(proposal.text.contains("# zone = \"UTC\""), "{}", proposal.text);
    assert!(proposal.open.iter().any(|it| it.contains("which time zone")), "{:?}", proposal.open);
}

#[test]
fn a_list_of_consents_is_never_proposed_as_one_of_objections() {
    let list = |column: &str| {
        rows(&format!("msisdn,{column}"), |it| format!("44770090000{it},{}", ["Y", "N"][it % 2]))
    };
    check("opt_out.csv", &list("opt_in"), "opt_out", &["true = [\"N\"], false = [\"Y\"]"], 0);
    check("opt_out.csv", &list("flag"), "opt_out", &["true_or_false = ["], 1);
}

#[test]
fn a_short_cell_number_in_any_language_is_joined_with_its_location_area() {
    let cells = rows("TAC|HUCRE_NO|BOYLAM|ENLEM", |it| format!("510{it}|11|32.85{it}|39.92{it}"));
    check("baz.csv", &cells, "cells", &["cell_id = [\"TAC\", \"HUCRE_NO\"]"], 0);
}

#[test]
fn a_column_of_time_zones_and_a_second_flag_of_objections_are_asked_about() {
    for column in ["timezone", "utc_offset", "TZ"] {
        let header = format!("msisdn,time,{column},cell_id");
        let events = rows(&header, |it| format!("479100000{it},2026-12-22 09:1{it}:00,UTC,W{it}"));
        check(
            "events.csv",
            &events,
            "events",
            &["# zone = ", &format!("{column} may contain it")],
            1,
        );
    }
    let header = "msisdn,gender,birth_year,opt_out,do_not_track";
    let people = rows(header, |it| format!("479100000{it},F,198{it},false,{}", it == 3));
    let open = propose(&[("customers.csv", people.as_bytes())]).remove(0).open;
    assert!(open.iter().any(|it| it.contains("opt_out or do_not_track")), "{open:?}");
}

#[test]
fn a_guessed_order_of_day_and_month_is_not_in_force() {
    let events = rows("msisdn,time,cell_id", |it| {
        format!("44770090012{it},0{}/10/2026 08:00:00,7", it % 9 + 1)
    });
    let parted = rows("msisdn,date,hour,cell_id", |it| {
        format!("44770090012{it},0{}/10/2026,08:00:0{it},7", it % 9 + 1)
    });
    let people =
        rows("msisdn,account,gender,dob", |it| format!("44770090012{it},K{it},F,01/02/198{it}"));
    for (text, key) in [(events, "time"), (parted, "time"), (people, "date")] {
        let proposal = propose(&[("file.csv", text.as_bytes())]).remove(0).text;
        let with_pattern: Vec<&str> = proposal.lines().filter(|it| it.contains("%d/%m")).collect();
        assert!(
            matches!(with_pattern[..], [only] if only.starts_with(&format!("# {key} = "))),
            "{proposal}"
        );
        assert!(proposal.contains("has the day or the month first"), "{proposal}");
    }
}

#[test]
fn public_lists_with_the_documented_columns_are_recognised() {
    let zones = rows("id,level,name,parent,latitude,longitude", |it| {
        format!("Z{it},sector,N{it},D,40.{it},3.{it}")
    });
    check("zonas.csv", &zones, "zones", &["level = \"level\"", "parent = \"parent\""], 0);
    let places =
        rows("name,latitude,longitude,radius_m", |it| format!("clinic {it},40.{it},3.{it},200"));
    check("lugares.csv", &places, "sensitive_places", &["radius_m = \"radius_m\""], 0);
    let postcodes = rows("postcode,sector", |it| format!("2800{it},Z{it}"));
    check("cp.csv", &postcodes, "postcodes", &["sector = \"sector\""], 0);
    let days = rows("date,name", |it| format!("2026-10-1{it},feast"));
    check("holidays.csv", &days, "holidays", &["date = \"date\""], 0);
    assert_eq!(propose(&[("days.csv", days.as_bytes())])[0].class, None);
    // A customer record may have a postcode and a sector too.
    let people =
        rows("msisdn,postcode,sector,gender", |it| format!("44770090012{it},LS1 4AP,retail,F"));
    assert_eq!(propose(&[("people.csv", people.as_bytes())])[0].class, Some("customers"));
}

#[test]
fn a_column_that_may_change_who_is_counted_or_when_is_not_passed_over() {
    let text = |name: &str, rows: String| propose(&[(name, rows.as_bytes())]).remove(0).text;
    let events = rows("msisdn,time,cell_id,ampm", |it| {
        format!("44770090000{it},2026-10-01 0{}:30:00,c{it},{}", 1 + it % 9, ["AM", "PM"][it % 2])
    });
    let events = text("events.csv", events);
    assert!(events.contains("TO DECIDE: whether ampm contains AM or PM"), "{events}");
    let list = rows("subscriber_id,msisdn2", |it| format!("44770090000{it},44770090010{it}"));
    let list = text("opt_out.csv", list);
    assert!(list.lines().any(|it| it.contains("TO DECIDE") && it.contains("msisdn2")), "{list}");
    let customers = rows("msisdn,gender,birth_year,postcode,churn_date", |it| {
        format!("44770090000{it},F,198{it},LS1 1AA,{}", ["", "2026-05-01"][it % 2])
    });
    let customers = text("customers.csv", customers);
    assert!(customers.contains("end_date = \"churn_date\""), "{customers}");
}

#[test]
fn a_ticket_with_a_hash_is_no_comment() {
    let list = |mark: fn(usize) -> &'static str| {
        rows("ticket,msisdn", |it| format!("{}104{it},44770090000{it}", mark(it)))
    };
    let some = list(|it| if it % 3 == 0 { "#" } else { "" });
    for (text, expected) in [
        (format!("# of today\n{some}"), Some("skip = 1")),
        (some, None),
        (format!("#{}", list(|_| "#")), None),
        (format!("# of today\n{}", list(|_| "")), Some("comment = \"#\"")),
    ] {
        let proposal = propose(&[("opt_out.csv", text.as_bytes())]).remove(0).text;
        let options =
            proposal.lines().find_map(|it| it.strip_prefix("csv = { ")?.split(" }").next());
        assert_eq!(options, expected, "{proposal}");
    }
}

#[test]
fn records_of_a_probe_are_events_whatever_their_cell_is_called() {
    for (cell, line) in
        [("eci", "cell_id = \"eci\""), ("k7", "TO DECIDE: which column identifies the cell")]
    {
        let row = |at| format!("23415000000000{at},2026-10-02T08:3{at}:18.250Z,2560{at},attach");
        let text = rows(&format!("imsi,event_ts,{cell},procedure"), row);
        let proposal = propose(&[("probe_20261002.csv", text.as_bytes())]).remove(0);
        assert_eq!(proposal.class, Some("events"), "{}", proposal.text);
        assert!(proposal.text.contains(line), "{}", proposal.text);
    }
}

#[test]
fn the_direction_and_size_of_cells_are_proposed_but_a_technology_is_no_size() {
    let cells = |kind: &str| {
        rows("Cell ID,Lat,Lon,Azimuth,Vertical beam width,Cell type", |row| {
            format!("c{row},53.4{row},-2.2{row},{},9,{kind}", 35 * row)
        })
    };
    let lines = ["azimuth_angle = \"Azimuth\"", "cell_type = \"Cell type\""];
    check("cells.csv", &cells("Micro"), "cells", &lines, 0);
    let text = propose(&[("cells.csv", cells("LTE").as_bytes())]).remove(0).text;
    assert!(!text.contains("cell_type =") && !text.contains("horizontal_beam_width ="), "{text}");
}

/// The key `files` of a proposal.
fn patterns(proposal: &Proposal) -> Vec<String> {
    let keys: toml::Table = proposal.text.parse().unwrap();
    keys["files"].clone().try_into().unwrap()
}

/// Events at 08:00 UTC on a day.
fn morning(day: &str) -> String {
    rows("imsi,event_time,cell_id", |row| format!("23415000000000{row},{day}T08:0{row}:00Z,c{row}"))
}

#[test]
fn a_folder_of_probes_gets_one_mapping_for_each_kind_of_file() {
    let folder = TempDir::new().unwrap();
    let people = rows("imsi,account_id,gender,dob", |row| {
        format!("23415000000000{row},A{row},F,198{row}-03-01")
    });
    for (name, text) in [
        ("_SUCCESS", String::new()),
        ("crm/people_delta_20260310.csv", people.clone()),
        ("crm/people_full_20260309.csv", people),
        ("signalling/AMF1/AMF1_20260309_0800.csv", morning("2026-03-09")),
        ("signalling/MME1/MME1_20260309_0800.csv", morning("2026-03-09")),
    ] {
        let path = folder.path().join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }
    let proposals = infer(&[folder.path().to_owned()], &TimeZone::UTC).unwrap();
    assert_eq!(
        proposals.iter().map(patterns).collect::<Vec<_>>(),
        [
            vec!["**/people_*_*.csv"],
            vec!["**/AMF*_*_*.csv", "**/MME*_*_*.csv", "**/signalling/**/*_*_*.csv"]
        ]
    );
}

#[test]
fn files_of_one_name_are_told_apart_by_their_folders_or_asked_about() {
    let events = morning("2026-03-09");
    let web = rows("imsi,time,host", |row| {
        format!("23415000000000{row},2026-03-09T08:0{row}:00Z,www.example.org")
    });
    let propose = |first, second| propose(&[(first, events.as_bytes()), (second, web.as_bytes())]);
    let apart = propose("radio/20260309.csv", "dpi/20260309.csv");
    assert_eq!(patterns(&apart[0]), ["**/radio/**/20??????.csv"]);
    let mixed = propose("log_20260309.csv", "log_20260310.csv");
    assert!(mixed[0].open[0].contains("also matches log_20260310.csv"), "{}", mixed[0].text);
}

#[test]
fn a_proposal_names_the_file_that_it_cannot_read() {
    let (first, second) = (morning("2026-03-09"), morning("10.3.26"));
    let files = [("cdr_20260309.csv", first.as_bytes()), ("cdr_20260310.csv", second.as_bytes())];
    let text = propose(&files).remove(0).text;
    assert!(text.contains("# TO DECIDE: how cdr_20260310.csv is written"), "{text}");
}

#[test]
fn names_in_utc_are_noticed() {
    let folder = TempDir::new().unwrap();
    let london = TimeZone::posix("GMT0BST,M3.5.0/1,M10.5.0").unwrap();
    for (name, day, is_cut) in [
        ("cdr_20260701_0800.csv", "2026-07-01", true),
        ("cdr_20260701_0900.csv", "2026-07-01", false),
        ("cdr_20260309_0800.csv", "2026-03-09", true),
        ("cdr_20260309.csv", "2026-03-09", false),
    ] {
        let path = folder.path().join(name);
        fs::write(&path, morning(day)).unwrap();
        let text = infer(&[path], &london).unwrap().remove(0).text;
        assert_eq!(text.contains("\ncut = \"UTC\""), is_cut, "{text}");
    }
}

#[test]
fn events_with_empty_columns_of_position_are_no_list_of_cells() {
    let events = rows("user_id,timestamp,cell_id,latitude,longitude", |row| {
        format!("9e3779b97f4a7c1{row},2026-03-09 08:0{row}:07,21407001000000{row},,")
    });
    assert_eq!(propose(&[("mno.csv", events.as_bytes())])[0].class, Some("events"));
}

#[test]
fn a_mapping_that_was_edited_or_already_matches_is_kept() {
    let world = World::new();
    let mapping = |name: &str| world.instance.mapping_dir().join(name);
    let files = [world.write("people.csv", CUSTOMERS, &[adult("447700900010")])];
    // A comment in Latin-1.
    fs::write(mapping("customers.toml"), b"# caf\xe9").unwrap();
    let adopt = || adopt_mappings(&world.instance, &files).unwrap().remove(0).1;
    assert_eq!(adopt(), Adoption::Written(mapping("customers-2.toml")));
    assert_eq!(adopt(), Adoption::Kept(mapping("customers-2.toml")));
    assert_eq!(fs::read(mapping("customers.toml")).unwrap(), b"# caf\xe9");
}

#[test]
fn a_delivery_of_probes_with_its_litter_leaves_only_what_no_file_can_tell() {
    let folder = TempDir::new().unwrap();
    let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
    let imsi = |row: usize| format!("23415700000000{row}");
    let events = rows("EVT_TS,SERVED_IMSI,ECGI", |row| {
        format!("2026-07-20 12:0{row}:04,{},234-15-10496{row}", imsi(row))
    });
    write("PRB01_20260720T1200Z.csv", &events);
    write("PRB01_20260720T1300Z.csv", "");
    write("PRB01_20260720T1400Z.csv.part", "EVT_TS,SERV");
    write(
        "cells.csv",
        &rows("ECGI,LAT_WGS84,LON_WGS84", |row| format!("234-15-10496{row},51.45{row},-0.97{row}")),
    );
    let customer = |row: usize| {
        format!(
            "{},C00{row},196{row}-03-14,{},{},Y",
            imsi(row),
            ["CONSUMER", "M2M"][row % 2],
            ["N", "Y"][row / 9]
        )
    };
    write("crm.csv", &rows("IMSI,CUST_NBR,BIRTH_DT,ACCT_TYPE,ANALYTICS_OPTOUT,X", customer));
    let (london, britain) =
        (TimeZone::get("Europe/London").unwrap(), reference::Country::named("GB"));
    let proposals =
        ingest::infer_in_country(&[folder.path().to_owned()], &london, britain).unwrap();
    let all: String = proposals.iter().map(|proposal| proposal.text.as_str()).collect();
    for line in [
        "cut = \"UTC\"",
        "mcc = \"SERVED_IMSI\"",
        "latitude = \"LAT_WGS84\"",
        "account_id = \"CUST_NBR\"",
        "birth_year = \"BIRTH_DT\"",
        "sim_role = \"ACCT_TYPE\"",
        "opt_out = \"ANALYTICS_OPTOUT\"",
    ] {
        assert!(all.contains(&format!("\n{line}")), "no `{line}` in:\n{all}");
    }
    let open: Vec<&String> = proposals.iter().flat_map(|proposal| &proposal.open).collect();
    assert!(open.len() == 1 && open[0].contains("the holder of the contract"), "{open:?}");
}
