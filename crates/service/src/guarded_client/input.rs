//! Validation of a URL that staff enter.

use reqwest::Url;

use crate::error::Error;

/// Checks the form of a URL. Its address is checked at each connection, because a name can resolve differently later.
pub fn check_url(text: &str) -> Result<(), Error> {
    if text.chars().count() > 2000 {
        return Err(Error::invalid("url", "too_long", "url must have at most 2,000 characters"));
    }
    let is_plain = !text.contains(|c: char| c.is_whitespace() || c.is_control());
    let Some(url) = Url::parse(text).ok().filter(|url| is_plain && matches!(url.scheme(), "http" | "https")) else {
        return Err(Error::invalid("url", "invalid", "url must be an http or https URL without spaces"));
    };
    if !url.username().is_empty() || url.password().is_some() {
        return Err(Error::invalid("url", "invalid", "url must not contain a username or password"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_plain_http_urls_are_valid() {
        assert!(check_url("https://warehouse.example:8443/in?shop=1").is_ok());
        for url in ["", "a.example", "ftp://a.example", "https://", "https://u:p@a.example", "https://a.example/\0"] {
            assert!(check_url(url).is_err(), "{url}");
        }
    }
}
