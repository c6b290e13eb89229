//! Reads a form with one file, as browsers send it. Source: RFC 7578; RFC 2046 §5.1.1.

use std::collections::BTreeMap;

/// A boundary has at most 70 characters, which also bounds the time of a search for it.
const BOUNDARY_MAX: usize = 70;

#[derive(Default)]
pub struct Form {
    pub fields: BTreeMap<String, String>,
    pub file: Vec<u8>,
}

/// The boundary that a `Content-Type` names, if it is that of such a form.
pub fn boundary(content_type: &str) -> Option<&str> {
    let mut parameters = content_type.strip_prefix("multipart/form-data")?.split(';');
    let boundary = parameters.find_map(|it| it.trim().strip_prefix("boundary="))?.trim_matches('"');
    (1..=BOUNDARY_MAX).contains(&boundary.len()).then_some(boundary)
}

/// `None` for a body that is cut short or malformed.
pub fn read(body: &[u8], boundary: &str) -> Option<Form> {
    let (_, mut rest) = split(body, &format!("--{boundary}"))?;
    let (delimiter, mut form) = (format!("\r\n--{boundary}"), Form::default());
    while !rest.starts_with(b"--") {
        let (part, later) = split(rest, &delimiter)?;
        let (head, content) = split(part, "\r\n\r\n")?;
        let head = String::from_utf8_lossy(head);
        if head.contains("; filename=") {
            form.file = content.to_vec();
        } else {
            let (name, _) = head.split_once("; name=\"")?.1.split_once('"')?;
            form.fields.insert(name.to_owned(), String::from_utf8_lossy(content).into_owned());
        }
        rest = later;
    }
    Some(form)
}

fn split<'body>(body: &'body [u8], mark: &str) -> Option<(&'body [u8], &'body [u8])> {
    let at = body.windows(mark.len()).position(|it| it == mark.as_bytes())?;
    Some((&body[..at], &body[at + mark.len()..]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_keeps_its_bytes_and_a_form_that_is_cut_short_is_refused() {
        let body = b"--x\r\nContent-Disposition: form-data; name=\"name\"\r\n\r\nCaf\xC3\xA9\r\n\
            --x\r\nContent-Disposition: form-data; name=\"logo\"; filename=\"a.png\"\r\nContent-Type: image/png\r\n\r\n\
            \x89\r\n\r\n--\0\r\n\r\n--x--";
        let form = read(body, boundary("multipart/form-data; boundary=\"x\"").unwrap()).unwrap();
        assert_eq!(form.fields, [("name".to_owned(), "Café".to_owned())].into());
        assert_eq!(form.file, b"\x89\r\n\r\n--\0\r\n");
        assert!((0..body.len()).all(|end| read(&body[..end], "x").is_none()));
    }
}
