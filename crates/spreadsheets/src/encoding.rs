//! Text decoding: by byte order mark, then the chosen encoding, then valid UTF-8, then a guess.

use std::borrow::Cow;

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, MACINTOSH, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1252};

use crate::delimited::line_breaks;
use crate::{Error, ErrorKind, Notice, NoticeKind, quoted};

/// How much text the guess is based on, from the first line that is not ASCII.
const GUESS_BYTES: usize = 1024 * 1024;

/// Signatures of files that are uploaded by mistake.
const OTHER_FILES: [(&[u8], &str); 5] = [
    (b"\xD0\xCF\x11\xE0", "an old Excel workbook (.xls) or a password-protected one"),
    (b"%PDF", "a PDF document"),
    (b"\x1F\x8B", "a gzip archive"),
    (b"\x89PNG", "an image"),
    (b"\xFF\xD8\xFF", "an image"),
];

pub(super) fn decode<'a>(
    bytes: &'a [u8],
    label: Option<&str>,
    notices: &mut Vec<Notice>,
) -> Result<(Cow<'a, str>, &'static Encoding), Error> {
    if let Some((_, kind)) = OTHER_FILES.iter().find(|(signature, _)| bytes.starts_with(signature)) {
        let message = format!("The file is {kind}. Save the table as CSV or xlsx, without a password.");
        return Err(Error::new(ErrorKind::UnsupportedFile, message));
    }
    let chosen = label.map(by_label).transpose()?;
    let (known, bytes) = match Encoding::for_bom(bytes) {
        Some((encoding, length)) => (Some(encoding), &bytes[length..]),
        None => (chosen.or_else(|| utf_16_without_bom(bytes)), bytes),
    };
    let encoding = known.unwrap_or_else(|| if is_mostly_utf_8(bytes) { UTF_8 } else { guess(bytes, notices) });
    if encoding == UTF_8 {
        return Ok((decode_utf_8(bytes, notices), UTF_8));
    }
    let (text, has_errors) = encoding.decode_without_bom_handling(bytes);
    if has_errors {
        let before = text.split('\u{fffd}').next().unwrap_or_default();
        let message =
            format!("The text is not valid {}. Choose another encoding, or save the file as UTF-8.", encoding.name());
        return Err(Error::at(line_breaks(before.as_bytes()) + 1, ErrorKind::InvalidEncoding, message));
    }
    Ok((text, encoding))
}

fn by_label(label: &str) -> Result<&'static Encoding, Error> {
    Encoding::for_label_no_replacement(label.as_bytes()).ok_or_else(|| {
        let message = format!("{} is not an encoding. Use a name such as utf-8 or windows-1252.", quoted(label));
        Error::new(ErrorKind::InvalidEncoding, message)
    })
}

/// Headings are mostly ASCII, so every second byte of UTF-16 is zero.
fn utf_16_without_bom(bytes: &[u8]) -> Option<&'static Encoding> {
    match bytes {
        [1..=255, 0, 1..=255, 0, ..] => Some(UTF_16LE),
        [0, 1..=255, 0, 1..=255, ..] => Some(UTF_16BE),
        _ => None,
    }
}

/// Other encodings rarely produce valid multi-byte sequences by chance.
fn is_mostly_utf_8(bytes: &[u8]) -> bool {
    let (mut valid, mut invalid) = (0, 0);
    for chunk in bytes.utf8_chunks() {
        valid += chunk.valid().bytes().filter(|&byte| byte >= 0xC0).count();
        invalid += chunk.invalid().len();
    }
    valid >= invalid
}

/// Reads stray bytes as windows-1252, which is what most editors add to a UTF-8 file.
fn decode_utf_8<'a>(bytes: &'a [u8], notices: &mut Vec<Notice>) -> Cow<'a, str> {
    let first_stray = match str::from_utf8(bytes) {
        Ok(text) => return Cow::Borrowed(text),
        Err(error) => error.valid_up_to(),
    };
    let message = "The file is UTF-8, but this line and possibly later ones are not. Their special characters were \
                   read as windows-1252: check them.";
    let line = line_breaks(&bytes[..first_stray]) + 1;
    notices.push(Notice { kind: NoticeKind::EncodingMixed, line, message: message.to_owned() });
    let mut text = String::with_capacity(bytes.len());
    for chunk in bytes.utf8_chunks() {
        text.push_str(chunk.valid());
        text.push_str(&WINDOWS_1252.decode_without_bom_handling(chunk.invalid()).0);
    }
    Cow::Owned(text)
}

fn guess(bytes: &[u8], notices: &mut Vec<Notice>) -> &'static Encoding {
    let ascii = &bytes[..Encoding::ascii_valid_up_to(bytes)];
    let rest = &bytes[ascii.iter().rposition(|byte| b"\r\n".contains(byte)).unwrap_or(0)..];
    let sample = &rest[..rest.len().min(GUESS_BYTES)];
    // chardetng does not know Mac OS Roman. Excel for Mac writes it with CR line ends and accents in 0x80 to 0x9F.
    let count = |range: std::ops::RangeInclusive<u8>| sample.iter().filter(|byte| range.contains(byte)).count();
    let is_mac = ascii.iter().find(|byte| b"\r\n".contains(byte)).is_none_or(|&byte| byte == b'\r')
        && !sample.windows(2).any(|pair| pair == b"\r\n")
        && count(b'\r'..=b'\r') > 0
        && count(0x81..=0x9F) > count(0xC0..=0xFF);
    let encoding = if is_mac {
        MACINTOSH
    } else {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(sample, sample.len() == rest.len());
        detector.guess(None, Utf8Detection::Deny)
    };
    let message = format!(
        "The file is not UTF-8, so its encoding was guessed as {}. If special characters look wrong, choose another \
         encoding or save the file as UTF-8.",
        encoding.name()
    );
    notices.push(Notice { kind: NoticeKind::EncodingGuessed, line: line_breaks(ascii) + 1, message });
    encoding
}
