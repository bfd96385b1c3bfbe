//! The old shop's HTML: its links, its images, and the elements that cannot move.

use std::collections::BTreeSet;

use ammonia::Builder;
use catalogue_values::html::{self, ImageUrl, TooComplex};
use service::Error;
use url::{Position, Url};

use super::model::cut;
use crate::model::images::Stored;

/// The longest Liquid tag that is looked for.
const LIQUID_CHARS: usize = 500;

/// The addresses of the old shop, its main one first.
#[derive(Debug, Clone, Default)]
pub struct Site(pub Vec<Url>);

/// HTML whose links to the old shop's pages are paths, and whose images have absolute URLs.
pub struct Cleaned {
    html: String,
    /// Those that it shows, and those of the old shop that it links to.
    pub images: BTreeSet<String>,
    pub notices: Vec<String>,
}

impl Site {
    /// The main host, without `www`.
    pub fn host(&self) -> &str {
        self.0.first().map_or("", host)
    }

    fn resolve(&self, address: &str) -> Option<Url> {
        let address = address.trim();
        let address = address.strip_prefix("//").map_or_else(|| address.to_owned(), |rest| format!("https://{rest}"));
        Url::options().base_url(self.0.first()).parse(&address).ok()
    }

    /// The absolute URL of an image.
    pub fn image(&self, address: &str) -> Option<String> {
        self.resolve(address).filter(|url| !address.is_empty() && url.scheme().starts_with("http")).map(String::from)
    }

    /// A link as Prost has it: a path for a page of the old shop, which is redirected.
    pub fn link(&self, address: &str) -> String {
        match self.resolve(address).filter(|_| !address.starts_with('#')) {
            Some(url) if self.0.iter().any(|own| host(own) == host(&url)) && !is_file(url.as_str()) => {
                format!("/{}", url[Position::BeforePath..].trim_start_matches('/'))
            }
            url => url.map_or_else(|| address.to_owned(), String::from),
        }
    }

    /// Errors: 422 if the HTML is too complex.
    pub fn clean(&self, source: &str) -> Result<Cleaned, Error> {
        let linked = html_limits::link_videos(source);
        html::check(&linked).map_err(too_complex)?;
        let (mut builder, site) = (Builder::default(), self.clone());
        builder.add_tags(["section", "address", "tfoot"]).link_rel(None);
        builder.add_clean_content_tags(["iframe", "noscript", "object", "template", "title", "svg", "select", "form"]);
        builder.attribute_filter(move |_, attribute, value| match attribute {
            "href" => Some(site.link(value).into()),
            "src" => site.image(value).map(Into::into),
            _ => Some(value.into()),
        });
        let html = html::sanitize_for_download(&builder.clean(&linked).to_string()).map_err(too_complex)?;
        let (mut images, files) = (BTreeSet::new(), BTreeSet::from_iter(html::linked_documents(&html)));
        html::replace_images(&html, |(ImageUrl::Shown(url) | ImageUrl::Linked(url))| {
            images.extend(url.starts_with("http").then_some(url));
            None
        });
        let is_kept = |tag: &&str| {
            html::source_of(tag).and_then(|url| self.image(url)).is_some() && tag.to_lowercase().starts_with("img")
        };
        let lost = html::lost_media(source).filter(|tag| !is_kept(tag)).filter_map(|tag| tag.split_whitespace().next());
        let lost = BTreeSet::from_iter(lost)
            .into_iter()
            .map(|name| format!("An embedded <{name}> cannot move, and is left out."));
        let files =
            files.iter().map(|url| format!("The linked file {url} does not move, and may end with the old shop."));
        let liquid = liquid_notice(&html.replace("%7B", "{").replace("%7D", "}").replace("%20", " "));
        Ok(Cleaned { notices: lost.chain(files).chain(liquid).collect(), images, html })
    }
}

impl Cleaned {
    /// The sanitised HTML, with the shop's addresses for the images.
    pub fn with_images(&self, stored: &Stored) -> String {
        html::replace_images(&self.html, |(ImageUrl::Shown(url) | ImageUrl::Linked(url))| Some(stored.shown(&url)))
    }
}

/// Names some of the Liquid tags in a text, such as `{{ shop_name }}` or `{% if … %}`, which Shopify fills in.
pub fn liquid_notice(text: &str) -> Option<String> {
    let tags = text.match_indices('{').filter_map(|(at, _)| {
        let end = [("{{", "}}"), ("{%", "%}")].into_iter().find(|(start, _)| text[at..].starts_with(start))?.1;
        let tag = String::from_iter(text[at..].chars().take(LIQUID_CHARS));
        Some(cut(&tag[..tag.find(end)? + end.len()], 60))
    });
    let tags = Vec::from_iter(BTreeSet::from_iter(tags).into_iter().take(5)).join(", ");
    (!tags.is_empty()).then(|| format!("It has Liquid tags, which Prost shows as they are. Replace them: {tags}"))
}

fn host(url: &Url) -> &str {
    url.host_str().unwrap_or_default().trim_start_matches("www.")
}

fn is_file(url: &str) -> bool {
    ["/wp-content/", "/cdn/shop/", "//cdn.shopify.com/"].iter().any(|folder| url.contains(folder))
}

fn too_complex(limit: TooComplex) -> Error {
    Error::invalid("content", "too_deep", limit.to_string())
}

/// Spells sanitised HTML as XML, in which empty elements are closed.
pub fn as_xml(sanitised: &str) -> String {
    let pieces = sanitised.split('<').enumerate().map(|(index, piece)| {
        let is_empty = index > 0 && ["br>", "hr>", "img "].iter().any(|name| piece.starts_with(name));
        if is_empty { piece.replacen('>', "/>", 1) } else { piece.to_owned() }
    });
    format!("<div>{}</div>", Vec::from_iter(pieces).join("<").replace("&nbsp;", "\u{a0}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn liquid_tags_are_named() {
        let site = Site(vec!["https://shop.example".parse().unwrap()]);
        for (source, tags) in [
            ("<p>{{ shop_name }} and {{ shop_name }}</p>", Some("{{ shop_name }}")),
            ("<p>{%- if eu -%}Yes{% endif %}</p>", Some("{% endif %}, {%- if eu -%}")),
            ("<p>&#123;&#123;email\n| escape}}</p>", Some("{{email | escape}}")),
            ("<a href=\"/pages/{{ page }}\">More</a>", Some("{{ page }}")),
            ("<p>{a} {{ 5 % }</p><style>@media print {p {top: 0}}</style>", None),
        ] {
            let notices = site.clean(source).unwrap().notices;
            assert_eq!(notices.iter().find_map(|it| Some(it.split_once("Replace them: ")?.1)), tags, "{source}");
        }
    }
}
