//! The placemarks of KML 2.2, read as a stream: no depth of folders can overflow the stack.

use encoding_rs::{Encoding, UTF_8};
use geo::Coord;
use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesStart, Event};
use quick_xml::{Reader, XmlVersion};

use super::record::{DEPTH_MOST, Feature, Parsed, Ring, check_count};

/// The placemarks of a document; a link to another document is a feature without polygons.
pub fn read(bytes: &[u8]) -> Parsed<Vec<Feature>> {
    let (text, encoding, is_garbled) = declared(bytes)?.decode(bytes);
    if is_garbled {
        let name = encoding.name();
        return Err(format!("it is not in {name}; name its encoding in the first line").into());
    }
    let mut reader = Reader::from_str(&text);
    reader.config_mut().expand_empty_elements = true;
    let mut document = Document::default();
    loop {
        let event = reader.read_event();
        let is_end = matches!(event, Ok(Event::Eof));
        if let Err(cause) = event.map_err(Into::into).and_then(|it| document.take(it)) {
            let before = text.bytes().take(usize::try_from(reader.buffer_position())?);
            let line = before.filter(|it| *it == b'\n').count() + 1;
            return Err(format!("line {line}: {:.200}", cause.to_string()).into());
        }
        if is_end {
            return Ok(document.all);
        }
    }
}

/// The encoding that the declaration names; a byte order mark overrides it.
fn declared(bytes: &[u8]) -> Parsed<&'static Encoding> {
    let first = String::from_utf8_lossy(&bytes[..bytes.len().min(200)]);
    let Ok(Event::Decl(declaration)) = Reader::from_str(&first).read_event() else {
        return Ok(UTF_8);
    };
    let Some(name) = declaration.encoding().transpose()? else { return Ok(UTF_8) };
    let known =
        Encoding::for_label_no_replacement(name.as_bytes()).ok_or("its encoding is not known")?;
    // A declaration that can be read byte by byte is not in UTF-16, whatever it says.
    Ok(known.output_encoding())
}

/// What has been read of a document.
#[derive(Default)]
struct Document {
    all: Vec<Feature>,
    /// The elements that are open, the outermost first.
    open: Vec<String>,
    /// The placemark that is open.
    placemark: Option<Feature>,
    /// The outer and the inner rings of the polygon that is open.
    rings: [Vec<Ring>; 2],
    /// The name of the field that is open.
    field: Option<String>,
    /// The text since an element last opened.
    text: String,
}

impl Document {
    fn take(&mut self, event: Event<'_>) -> Parsed {
        match event {
            Event::Start(element) => self.begin(&element)?,
            Event::End(_) => self.end()?,
            Event::Text(text) => self.text.push_str(&text),
            Event::CData(text) => self.text.push_str(&text),
            Event::GeneralRef(entity) => match entity.resolve_char_ref()? {
                Some(letter) => self.text.push(letter),
                // Descriptions have entities of HTML; a field with one is refused when it is used.
                None => {
                    self.text += resolve_predefined_entity(&entity).unwrap_or("\u{fffd}");
                }
            },
            Event::Eof => {
                if let Some(name) = self.open.last() {
                    return Err(format!("it is incomplete: <{name}> never closes").into());
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn begin(&mut self, element: &BytesStart<'_>) -> Parsed {
        if self.open.len() >= DEPTH_MOST {
            return Err(format!("its elements are nested more than {DEPTH_MOST} deep").into());
        }
        let name = element.local_name().into_inner().to_owned();
        match name.as_str() {
            "Placemark" | "NetworkLink" if self.placemark.is_some() => {
                return Err("a placemark lies in another".into());
            }
            "Placemark" | "NetworkLink" => self.placemark = Some(Feature::default()),
            "Polygon" => self.rings = Default::default(),
            "Data" | "SimpleData" => {
                let name = element.try_get_attribute("name")?;
                let name =
                    name.map(|it| it.normalized_value(XmlVersion::Implicit1_0)).transpose()?;
                self.field = name.map(std::borrow::Cow::into_owned);
            }
            _ => {}
        }
        self.open.push(name);
        self.text.clear();
        Ok(())
    }

    fn end(&mut self) -> Parsed {
        let name = self.open.pop().unwrap_or_default();
        let text = std::mem::take(&mut self.text);
        let Some(placemark) = &mut self.placemark else { return Ok(()) };
        let is_in = |name: &str| self.open.iter().any(|it| it == name);
        match (self.open.last().map_or("", String::as_str), name.as_str()) {
            (_, "Placemark" | "NetworkLink") => {
                self.all.extend(self.placemark.take());
                check_count(self.all.len())?;
            }
            ("Placemark", "name") => {
                placemark.fields.entry(name).or_insert_with(|| text.trim().to_owned());
            }
            ("Data", "value") | (_, "SimpleData") => {
                placemark.fields.extend(self.field.take().map(|it| (it, text.trim().to_owned())));
            }
            (_, "coordinates") if is_in("Polygon") => {
                self.rings[usize::from(is_in("innerBoundaryIs"))].push(ring(&text)?);
            }
            (_, "Polygon") => match std::mem::take(&mut self.rings) {
                [outer, inner] if outer.len() == 1 => {
                    placemark.polygons.push([outer, inner].concat());
                }
                [outer, inner] if outer.is_empty() && inner.is_empty() => {}
                _ => return Err("a polygon must have one outer boundary".into()),
            },
            _ => {}
        }
        Ok(())
    }
}

/// The corners `longitude,latitude[,altitude]` between blanks; blanks next to a comma divide nothing.
fn ring(text: &str) -> Parsed<Ring> {
    let tight = text.split(',').map(str::trim).collect::<Vec<_>>().join(",");
    let corner = |text: &str| {
        let numbers: Option<Vec<f64>> = text.split(',').take(4).map(|it| it.parse().ok()).collect();
        match numbers.as_deref() {
            Some(&([x, y] | [x, y, _])) => Ok(Coord { x, y }),
            _ => Err(format!(
                "`{text:.60}` is not longitude,latitude or longitude,latitude,altitude, with spaces between corners"
            )
            .into()),
        }
    };
    tight.split_whitespace().map(corner).collect()
}
