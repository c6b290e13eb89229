//! Reads a form with one file, as browsers send it. Source: RFC 7578; RFC 2046 §5.1.1.

use std::collections::BTreeMap;

use axum::body::{Body, Bytes};
use multer::Multipart;

/// A boundary has at most 70 characters, which also bounds the time of a search for it.
const BOUNDARY_MAX: usize = 70;

#[derive(Default)]
pub struct Form {
    pub fields: BTreeMap<String, String>,
    pub file: Vec<u8>,
}

/// The boundary that a `Content-Type` names, if it is that of such a form.
pub fn boundary(content_type: &str) -> Option<String> {
    let boundary = multer::parse_boundary(content_type).ok()?;
    (1..=BOUNDARY_MAX).contains(&boundary.len()).then_some(boundary)
}

/// `None` for a body that is cut short or malformed.
pub async fn read(body: impl Into<Bytes>, boundary: &str) -> Option<Form> {
    let mut parts = Multipart::new(Body::from(body.into()).into_data_stream(), boundary);
    let mut form = Form::default();
    while let Some(part) = parts.next_field().await.ok()? {
        if part.file_name().is_some() {
            form.file = part.bytes().await.ok()?.into();
        } else {
            let name = part.name()?.to_owned();
            let content = part.bytes().await.ok()?;
            form.fields.insert(name, String::from_utf8_lossy(&content).into_owned());
        }
    }
    Some(form)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_file_keeps_its_bytes_and_a_form_that_is_cut_short_is_refused() {
        let body = b"--x\r\nContent-Disposition: form-data; name=\"name\"\r\n\r\nCaf\xC3\xA9\r\n\
            --x\r\nContent-Disposition: form-data; name=\"logo\"; filename=\"a.png\"\r\nContent-Type: image/png\r\n\r\n\
            \x89\r\n\r\n--\0\r\n\r\n--x--";
        let boundary = boundary("multipart/form-data; boundary=\"x\"").unwrap();
        let form = read(&body[..], &boundary).await.unwrap();
        assert_eq!(form.fields, [("name".to_owned(), "Café".to_owned())].into());
        assert_eq!(form.file, b"\x89\r\n\r\n--\0\r\n");
        for end in 0..body.len() {
            assert!(read(&body[..end], "x").await.is_none(), "{end}");
        }
    }
}
