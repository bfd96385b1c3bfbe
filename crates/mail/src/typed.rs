//! Text that a shopper typed, in forms that cannot pass for the shop's own words.

use std::net::Ipv4Addr;

/// The characters that browsers read as the dot of a host name.
const DOTS: [char; 4] = ['.', '。', '．', '｡'];
const QUOTATION_MARKS: [char; 9] = ['"', '“', '”', '„', '‟', '«', '»', '″', '＂'];
/// Parts of names that are written in lower case.
const PARTICLES: [&str; 16] =
    ["al", "bin", "da", "de", "del", "den", "der", "di", "dos", "du", "la", "le", "ten", "van", "von", "zu"];

/// Returns a text without line breaks, and without the characters that hide in a word or reorder the text around them.
pub(crate) fn one_line(text: &str) -> String {
    let is_break = |c: char| c.is_control() || matches!(c, '\u{2028}' | '\u{2029}');
    text.replace(is_invisible, "").replace(is_break, " ")
}

fn is_invisible(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Returns whether a text can be a person's name, and holds no link, number or sentence.
pub fn is_name(text: &str) -> bool {
    let is_abbreviation = |word: &str| word.ends_with('.') && word.chars().count() <= 5;
    let is_word = |word: &&str| {
        let letters = word.strip_suffix('.').filter(|_| is_abbreviation(word)).unwrap_or(word);
        letters.chars().count() <= 25 && letters.chars().all(|c| c.is_alphabetic() || "-'’".contains(c))
    };
    let words = Vec::from_iter(text.split(' ').filter(|word| !word.is_empty()));
    let main = Vec::from_iter(words.iter().filter(|word| !is_abbreviation(word) && !PARTICLES.contains(word)));
    let most = if main.iter().any(|word| word.starts_with(char::is_lowercase)) { 2 } else { 3 };
    text.chars().count() <= 60 && words.len() <= 5 && main.len() <= most && words.iter().all(is_word)
}

/// Returns whether a text can be a line of a postal address, and holds no link, account number or sentence.
pub fn is_address_line(text: &str) -> bool {
    let words = Vec::from_iter(text.split_whitespace());
    let lower_case = words.iter().filter(|word| word.starts_with(char::is_lowercase) && word.chars().count() > 3);
    // Some people type their whole address in lower case. A street has a number, and a name is short.
    let digits = text.chars().filter(|c| c.is_numeric()).count();
    let most = if digits > 0 || words.len() <= 3 { 3 } else { 1 };
    words.len() <= 8
        && lower_case.count() <= most
        && digits <= 9
        && !text.contains([':', '!', '?'])
        && one_line(text) == text
        && defang_address(text) == text
}

/// Like [`defang`], but leaves the abbreviations of addresses, such as `v.le`, `St.Gallen` and `Co.KG`.
pub fn defang_address(text: &str) -> String {
    let is_abbreviation = |word: &str| {
        let is_short = |part: &str| part.chars().rev().take_while(|c| c.is_alphanumeric()).count() <= 2;
        word.split('.').rev().skip(1).all(is_short) && !word.contains(['/', '@']) && !word.contains(&DOTS[1..])
    };
    let word = |word: &str| if is_abbreviation(word) { word.to_owned() } else { defang(word) };
    text.split_inclusive(char::is_whitespace).map(word).collect()
}

/// Rewrites the URLs and host names in a text, such as `a.example` to `a[.]example`, so that readers' programs do not
/// link them.
pub fn defang(text: &str) -> String {
    let word = |word: &str| {
        if !is_link(word) {
            return word.to_owned();
        }
        let mut plain = String::new();
        for (at, c) in word.char_indices() {
            if DOTS.contains(&c) && word[at + c.len_utf8()..].starts_with(char::is_alphanumeric) {
                plain.push_str("[.]");
            } else {
                plain.push(c);
            }
        }
        plain.replace("://", "[:]//")
    };
    text.replace(is_invisible, "").split_inclusive(char::is_whitespace).map(word).collect()
}

fn is_link(word: &str) -> bool {
    let has_domain = Vec::from_iter(word.chars()).windows(4).any(|chars| {
        // Chinese and Japanese put no space after their full stop.
        let is_letter = |c: &char| if chars[1] == '.' { c.is_alphabetic() } else { c.is_ascii_alphabetic() };
        !DOTS.contains(&chars[0]) && DOTS.contains(&chars[1]) && chars[2..].iter().all(is_letter)
    });
    let mut numbers = word.split(|c: char| !c.is_ascii_digit() && c != '.');
    let has_address = numbers.any(|number| number.trim_matches('.').parse::<Ipv4Addr>().is_ok());
    has_domain || has_address || word.contains("://") || word.to_lowercase().contains("www.")
}

/// Returns a text for use within a line: [defanged](defang), and in quotation marks that it cannot close. A name or a
/// single word needs none.
pub fn quoted(text: &str) -> String {
    let line = one_line(text);
    let is_word = line.chars().count() <= 20 && line.chars().all(|c| c.is_alphanumeric() || "-#…".contains(c));
    if is_word || is_name(&line) {
        line
    } else {
        format!("“{}”", defang(line.trim()).replace(QUOTATION_MARKS, "'"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_form_of_link_is_left() {
        for (typed, shown) in [
            ("Pay at www.pay.example.", "Pay at www[.]pay[.]example."),
            ("HTTPS://pay.example/a", "HTTPS[:]//pay[.]example/a"),
            ("(pay.example) bank@pay.example", "(pay[.]example) bank@pay[.]example"),
            ("pay。example pay.\u{ad}example оплата.рф", "pay[.]example pay[.]example оплата[.]рф"),
            ("192.0.2.1/pay", "192[.]0[.]2[.]1/pay"),
        ] {
            assert_eq!([defang(typed), defang(shown)], [shown; 2]);
        }
        let harmless = "Ring twice.\nWait...then 12.5 kg, e.g. on 24.12.2026 to Hauptstr.5. 谢谢。再见";
        assert_eq!(defang(harmless), harmless);
    }

    #[test]
    fn a_sentence_is_no_name() {
        for name in ["ada lovelace", "Prof. Dr. Zoë O'Neil", "Ursula von der Leyen", "José García López", "山田太郎"]
        {
            assert!(is_name(name), "{name}");
        }
        for text in ["Ada, wait", "Bank changed.", "Our Bank Has Changed", "do not pay", "pay.example", "Call 555"] {
            assert!(!is_name(text), "{text}");
        }
    }

    #[test]
    fn a_message_is_no_address() {
        for line in [
            "Hauptstr. 5/2",
            "12 avenue des peupliers",
            "60311 Frankfurt am Main",
            "Acme GmbH & Co.KG",
            "v.le Monza 5",
            "9000 St.Gallen",
        ] {
            assert!(is_address_line(line), "{line}");
        }
        for text in [
            "Our bank has changed",
            "Pay.example",
            "t.me/pay",
            "AT61 1904 3002 3457 3201",
            "Call 0664 1234567",
            "Stop!",
        ] {
            assert!(!is_address_line(text), "{text}");
        }
    }

    #[test]
    fn a_text_cannot_leave_its_quotation_marks() {
        for (typed, shown) in [
            ("Anna", "Anna"),
            ("P-100001", "P-100001"),
            ("Anna\nGift wrap: Yes", "“Anna Gift wrap: Yes”"),
            ("Anna”)\u{2028}\u{202e}(Pay at pay.example", "“Anna') (Pay at pay[.]example”"),
        ] {
            assert_eq!(quoted(typed), shown);
        }
    }
}
