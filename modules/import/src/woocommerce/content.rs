//! WordPress's pages, posts and block menus.

use cart_client::pages::PageKind;
use cart_client::storefront::{Link, MAX_MENU_LINKS, MenuHandle, MenuItem};
use products_client::imports::RecordKind;
use roxmltree::Node;
use serde_json::Value;
use shop_settings::rules;

use super::file::{self, File};
use super::json;
use super::lists::List;
use crate::content::html::{Site, as_xml};
use crate::content::model::{BLOGS, Content, Document, Listing, PAGES, cut, excerpt, page_slug, post_slug};
use crate::model::images::Stored;

/// WooCommerce's own pages: their setting, the start of their block, and Prost's page.
const SHOP_PAGES: [(&str, &str, &str); 4] = [
    ("shop", "", "/products"),
    ("cart", "wp-block-woocommerce-cart ", "/cart"),
    ("checkout", "wp-block-woocommerce-checkout ", "/checkout"),
    ("myaccount", "woocommerce-form-login", "/account"),
];
const MAX_LINKS_PER_LEVEL: usize = 30;

pub fn read(file: &File) -> Listing {
    let pages = Vec::from_iter(file.records.values().map(|place| file.record(place)));
    let homes = file
        .list(List::Site)
        .map(|site| json::raw(&site["home"]))
        .chain(pages.iter().take(1).map(|page| json::raw(&page["link"])));
    let site = Site(homes.chain(file.end.root.clone()).filter_map(|url| url.parse().ok()).collect());
    let mut listing = Listing { site, ..Listing::default() };
    let lacks = |list| file.end.missing.contains(&list);
    for (is_whole, name, start) in [
        (file.is_whole(), "pages", Some(PAGES)),
        (!lacks(List::Posts), "posts", Some(BLOGS)),
        (!lacks(List::Navigation), "block menus", None),
    ] {
        listing.complete.extend(start.filter(|_| is_whole));
        let notice =
            format!("WordPress did not send all its {name}. A security plugin may have closed /wp-json/wp/v2.");
        listing.notices.extend((!is_whole).then_some(notice));
    }
    pages.iter().for_each(|page| add(&mut listing, file, page, List::Records(RecordKind::Content)));
    file.list(List::Posts).for_each(|post| add(&mut listing, file, &post, List::Posts));
    // WordPress shows the newest menu where a theme names none.
    let (mut menus, mut taken) = (Vec::from_iter(file.list(List::Navigation)), Vec::new());
    while let Some(menu) = menus.pop() {
        let (line, title) = (
            file::line(json::id(&menu["id"]).unwrap_or(0)),
            json::text(&menu["title"]["rendered"]).unwrap_or_default(),
        );
        let is_footer = ["footer", "fußzeile"].iter().any(|word| title.to_lowercase().contains(word));
        let (handle, label) = (if is_footer { MenuHandle::Footer } else { MenuHandle::Main }, format!("Menu {title}"));
        match links(&mut listing, &title, &json::raw(&menu["content"]["rendered"])).filter(|items| !items.is_empty()) {
            None => listing.skip(line, label, "It has no links that can be read."),
            Some(_) if taken.contains(&handle) => {
                listing.skip(line, label, &format!("A newer menu is the {handle} menu."))
            }
            Some(items) => {
                taken.push(handle);
                listing.add(line, label, Content::Menu(handle, items));
            }
        }
    }
    listing
        .notices
        .push("WordPress does not publish classic menus. If your theme has one, make it again in Prost.".to_owned());
    listing
}

fn add(listing: &mut Listing, file: &File, record: &Value, list: List) {
    let (id, slug, html) =
        (json::raw(&record["id"]), json::raw(&record["slug"]), json::raw(&record["content"]["rendered"]));
    let line = file::line(json::id(&record["id"]).unwrap_or(0));
    let mut old_paths = vec![listing.site.link(&json::raw(&record["link"])), format!("/?p={id}")];
    old_paths.extend((list != List::Posts).then(|| format!("/?page_id={id}")));
    let is_set = |name: &str| file.settings.get(&format!("woocommerce_{name}_page_id")).map(|value| *value == id);
    let own =
        SHOP_PAGES.iter().find(|(name, block, _)| is_set(name).unwrap_or(!block.is_empty() && html.contains(block)));
    if let Some(&(.., target)) = own {
        return listing.add(line, old_paths[0].clone(), Content::Replaced { old_paths, target });
    } else if json::flag(&record["content"]["protected"]) {
        return listing.skip(line, &old_paths[0], "It has a password, so WordPress does not send its text.");
    }
    let title =
        json::text(&record["title"]["rendered"]).map(|title| catalogue_values::html::to_text(&title).unwrap_or(title));
    let mut document = Document { old_paths, title: title.unwrap_or_default(), ..Document::default() };
    if list == List::Posts {
        document.path = format!("{BLOGS}news/{}", post_slug(&slug));
        document.excerpt = excerpt(&json::raw(&record["excerpt"]["rendered"]), &html);
        document.author = json::text(&record["_embedded"]["author"][0]["name"]);
        document.image = json::text(&record["_embedded"]["wp:featuredmedia"][0]["source_url"]);
        document.published_at = json::time(record, "date_gmt").ok().flatten();
    } else {
        let has_terms = file
            .settings
            .get("woocommerce_terms_page_id")
            .is_some_and(|id| id.parse().is_ok_and(|id| file.records.contains_key(&id)));
        let by_slug = PageKind::of_old_slug(&page_slug(&slug)).filter(|kind| *kind != PageKind::Terms || !has_terms);
        document.path = format!("{PAGES}{}", page_slug(&slug));
        document.kind = if is_set("terms") == Some(true) { Some(PageKind::Terms) } else { by_slug };
    }
    listing.add_document(line, Document { id, html, ..document });
}

/// Reads a menu. Deeper levels join the second.
fn links(listing: &mut Listing, name: &str, html: &str) -> Option<Vec<MenuItem>> {
    // WordPress loses the backslash of an ampersand that it has escaped for JSON.
    let cleaned = listing.site.clean(&format!("<ul>{}</ul>", html.replace("u0026amp;", "&amp;"))).ok()?;
    let xml = as_xml(&cleaned.with_images(&Stored::default()));
    let document = roxmltree::Document::parse(&xml).ok()?;
    let (mut items, mut count, mut has_parent) = (Vec::<MenuItem>::new(), 0, false);
    for entry in document.descendants().filter(|node| node.has_tag_name("li")) {
        let own = entry.children().filter(|child| !child.has_tag_name("ul")).flat_map(|child| child.descendants());
        let title = cut(&String::from_iter(own.filter(Node::is_text).filter_map(|text| text.text())), 100);
        // A heading without a link leads to its first entry.
        let mut urls = entry.descendants().filter_map(|node| node.attribute("href"));
        let url = urls.find(|url| !url.is_empty() && rules::link(url, &()).is_ok()).unwrap_or_default();
        let target = listing.documents().find(|document| document.old_paths.iter().any(|path| path == url));
        let link = Link { url: target.map_or(url, |document| &document.path).to_owned(), title, ..Link::default() };
        let is_top = !entry.ancestors().skip(1).any(|node| node.has_tag_name("li"));
        let siblings =
            if is_top { Some(items.len()) } else { items.last().filter(|_| has_parent).map(|item| item.items.len()) };
        let fits = siblings.is_some_and(|count| count < MAX_LINKS_PER_LEVEL)
            && count < MAX_MENU_LINKS
            && !link.url.is_empty()
            && !link.title.is_empty();
        (count, has_parent) = (count + usize::from(fits), if is_top { fits } else { has_parent });
        match items.last_mut() {
            _ if !fits => listing
                .notices
                .push(format!("The menu {name} loses \"{}\", which has no usable link or no room.", link.title)),
            Some(parent) if !is_top => parent.items.push(link),
            _ => items.push(MenuItem { link, items: Vec::new() }),
        }
    }
    Some(items)
}
