//! The program reads mappings as the documents describe them.

use std::fs;
use std::path::Path;

#[test]
fn every_column_stands_in_the_document_of_mappings() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../docs/mapping.md");
    let text = fs::read_to_string(&path).unwrap();
    let (begin, end) = ("<!-- generated from the schema -->\n", "<!-- end -->");
    let (before, rest) = text.split_once(begin).unwrap();
    let (found, after) = rest.split_once(end).unwrap();
    let (all, mut right) =
        (ingest::accepted_values(), "| class | columns |\n|---|---|\n".to_owned());
    let rows: Vec<Vec<&str>> =
        all.lines().skip(2).map(|it| it.split('|').map(str::trim).collect()).collect();
    for class in rows.chunk_by(|one, other| one[1] == other[1]) {
        let name = |it: &Vec<&str>| {
            if it[3] == "yes" { format!("**{}**", it[2]) } else { it[2].to_owned() }
        };
        right += &format!(
            "| `{}` | {} |\n",
            class[0][1],
            class.iter().map(name).collect::<Vec<_>>().join(", ")
        );
    }
    if std::env::var_os("QUORATE_BLESS").is_some() {
        fs::write(&path, format!("{before}{begin}{right}{end}{after}")).unwrap();
        return;
    }
    assert_eq!(found, right, "QUORATE_BLESS=1 writes it anew");
}
