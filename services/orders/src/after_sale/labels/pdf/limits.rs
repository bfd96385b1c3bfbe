//! Opens a PDF only if that is cheap. hayro unpacks streams without a limit, so they are measured first.

use std::io::Read;

use flate2::read::DeflateDecoder;
use hayro_write::hayro_syntax::object::{Array, FromBytes, Object, Stream};
use hayro_write::hayro_syntax::{Filter, Pdf};

const MAX_PAGES: usize = 50;
/// For the pages' contents and the file's structure. Images and fonts are copied as they are, and do not count.
const MAX_UNPACKED_BYTES: usize = 8_000_000;
const MAX_OBJECTS: usize = 10_000;
/// The most that one byte of LZW or run-length data can become.
const MAX_RATIO: usize = 4096;

/// The reason why a PDF is not opened.
#[derive(Debug, PartialEq, Eq)]
pub enum Refusal {
    /// It has more than 50 pages or 10,000 objects, or unpacks to more than 8 MB.
    TooLarge,
    /// It is damaged, or its size cannot be measured.
    Unreadable,
}

pub fn open(bytes: Vec<u8>) -> Result<Pdf, Refusal> {
    let mut left = MAX_UNPACKED_BYTES;
    // Opening unpacks the cross-reference streams, which have `W`, and the object streams, which have `First`.
    let starts = bytes.windows(3).enumerate().filter(|(at, word)| *word == b"obj" && !bytes[..*at].ends_with(b"end"));
    for (nth, (at, _)) in starts.enumerate() {
        if nth == MAX_OBJECTS {
            return Err(Refusal::TooLarge);
        }
        let stream = Stream::from_bytes(without_comments(&bytes[at + 3..]));
        if let Some(stream) = stream.filter(|it| it.dict().contains_key("W") || it.dict().contains_key("First")) {
            let is_direct = stream.dict().get_raw::<Object<'_>>("Filter").is_none_or(|it| it.as_obj_ref().is_none());
            measure(is_direct.then_some(&stream).ok_or(Refusal::Unreadable)?, &mut left)?;
        }
    }
    let pdf = Pdf::new(bytes).map_err(|_| Refusal::Unreadable)?;
    if pdf.pages().len() > MAX_PAGES || pdf.len() > MAX_OBJECTS {
        return Err(Refusal::TooLarge);
    }
    for page in pdf.pages().iter() {
        let several = page.raw().get::<Array<'_>>("Contents");
        // `iter` ends at a reference to nothing, which hayro would skip.
        if several.as_ref().is_some_and(|all| all.iter::<Object<'_>>().count() != all.raw_iter().count()) {
            return Err(Refusal::Unreadable);
        }
        let several = several.iter().flat_map(|all| all.iter::<Object<'_>>()).filter_map(Object::into_stream);
        for stream in page.raw().get::<Stream<'_>>("Contents").into_iter().chain(several) {
            measure(&stream, &mut left)?;
        }
    }
    Ok(pdf)
}

/// Takes the size of a stream after each of its filters off `left`.
fn measure(stream: &Stream<'_>, left: &mut usize) -> Result<(), Refusal> {
    let (mut data, filters) = (stream.raw_data().into_owned(), stream.filters());
    for (at, filter) in filters.iter().enumerate() {
        *left = left.checked_sub(data.len()).ok_or(Refusal::TooLarge)?;
        data = match filter {
            Filter::FlateDecode => inflate(&data, *left)?,
            Filter::Ascii85Decode => from_text("A85", &data)?,
            Filter::AsciiHexDecode => from_text("AHx", &data)?,
            _ => {
                let is_last = at + 1 == filters.len();
                *left = left
                    .checked_sub(data.len().saturating_mul(MAX_RATIO))
                    .filter(|_| is_last)
                    .ok_or(Refusal::Unreadable)?;
                return Ok(());
            }
        };
        // A predictor changes the data for the next filter.
        if at + 1 < filters.len() && *filter == Filter::FlateDecode && stream.dict().contains_key("DecodeParms") {
            return Err(Refusal::Unreadable);
        }
    }
    left.checked_sub(data.len()).map(|rest| *left = rest).ok_or(Refusal::TooLarge)
}

/// Unpacks at most one byte more than `limit`. Like PDF readers, it ignores zlib's checksum.
fn inflate(data: &[u8], limit: usize) -> Result<Vec<u8>, Refusal> {
    let mut unpacked = Vec::new();
    match data {
        [] => Ok(unpacked),
        [method, flags, data @ ..] if method % 16 == 8 && u16::from_be_bytes([*method, *flags]) % 31 == 0 => {
            let read = DeflateDecoder::new(data).take(limit as u64 + 1).read_to_end(&mut unpacked);
            read.map(|_| unpacked).map_err(|_| Refusal::Unreadable)
        }
        _ => Err(Refusal::Unreadable),
    }
}

/// Applies a filter whose result is at most four times its input.
fn from_text(filter: &str, data: &[u8]) -> Result<Vec<u8>, Refusal> {
    let alone =
        [format!("<</Filter/{filter}/Length {}>>stream\n", data.len()).as_bytes(), data, b"\nendstream"].concat();
    Stream::from_bytes(&alone).and_then(|it| Some(it.decoded_data().ok()?.into_owned())).ok_or(Refusal::Unreadable)
}

fn without_comments(bytes: &[u8]) -> &[u8] {
    let mut in_comment = false;
    let start = bytes.iter().position(|byte| {
        in_comment = (in_comment || *byte == b'%') && !b"\r\n".contains(byte);
        !in_comment && !byte.is_ascii_whitespace() && *byte != 0
    });
    &bytes[start.unwrap_or(bytes.len())..]
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use flate2::Compression;
    use flate2::write::ZlibEncoder;

    use super::*;

    fn packed(data: &[u8]) -> Vec<u8> {
        let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(data).unwrap();
        encoder.finish().unwrap()
    }

    /// Opens a file whose object 3 is a stream, and returns its number of pages.
    fn pages(count: usize, contents: &str, entries: &str, data: &[u8]) -> Result<usize, Refusal> {
        let page = format!("<</Type/Page/MediaBox[0 0 9 9]/Contents {contents}>>");
        let head = format!(
            "%PDF-1.5\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[{}]>>endobj\n\
             3 0 obj % a comment\n<<{entries}/Length {}>>stream\n",
            page.repeat(count),
            data.len()
        );
        open([head.as_bytes(), data, b"\nendstream endobj\ntrailer<</Root 1 0 R>>"].concat()).map(|it| it.pages().len())
    }

    #[test]
    fn pages_and_unpacked_bytes_are_limited() {
        let (small, megabyte, large) =
            (packed(b"0 0 m"), packed(&vec![b' '; 1_000_000]), packed(&vec![b' '; 9_000_000]));
        let flate = "/Filter/FlateDecode";
        assert_eq!(pages(50, "3 0 R", flate, &small), Ok(50));
        assert_eq!(pages(51, "3 0 R", flate, &small), Err(Refusal::TooLarge));
        assert_eq!(pages(1, "3 0 R", flate, &megabyte), Ok(1));
        assert_eq!(pages(1, "3 0 R", "/Filter[/FlateDecode/FlateDecode]", &packed(&large)), Err(Refusal::TooLarge));
        assert_eq!(pages(1, &format!("[{}]", "3 0 R ".repeat(9)), flate, &megabyte), Err(Refusal::TooLarge));
        assert_eq!(pages(1, "[]", "/Type/ObjStm/N 1/First 4/Filter/Fl", &large), Err(Refusal::TooLarge));
        assert_eq!(pages(1, "[]", "/Subtype/Image/Filter/Fl", &large), Ok(1), "an image is never unpacked");

        let hex = |data: &[u8]| {
            data.iter().flat_map(|byte| format!("{byte:02x}").into_bytes()).chain(*b">").collect::<Vec<_>>()
        };
        assert_eq!(pages(1, "3 0 R", "/Filter[/AHx/Fl]", &hex(&small)), Ok(1));
        assert_eq!(pages(1, "3 0 R", "/Filter[/AHx/Fl]", &hex(&large)), Err(Refusal::TooLarge));
        assert!(pages(1, "[99 0 R 3 0 R]", flate, &large).is_err());
        assert_eq!(pages(1, "3 0 R", "/Filter[/LZW/Fl]", &small), Err(Refusal::Unreadable));
    }
}
