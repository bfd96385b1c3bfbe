//! Translations of pages, menus and sections.

use cart_client::pages::{PageKind, PagesApi, SavePage};
use cart_client::storefront::{
    LayoutQuery, Link, MenuHandle, MenuItem, SaveMenu, SaveSections, Section, SectionKind, StorefrontApi,
};
use cart_client::translations::ContentTranslationsApi;
use cart_client::{CartApi, CheckoutCart};
use domain::Language;
use service::{Caller, Role};
use translation::{SaveTranslations, TextChange, wording_key};

use crate::cart::support::{Shop, checkout, refusal};

async fn translate(shop: &Shop, id: &str, key: &str, text: &str) {
    let input = SaveTranslations { language: "fr".into(), changes: vec![TextChange::new(id, key, text)] };
    shop.client().save_content_translations(&shop.someone(Role::Admin), input).await.expect("saved");
}

fn french(shop: &Shop) -> Caller {
    Caller { language: Language::spoken("fr"), ..shop.anonymous() }
}

#[tokio::test]
async fn translated_terms_are_a_version_that_stays_readable_and_is_never_outdated() {
    let shop = Shop::open().await;
    let (carts, admin, ada, french) = (shop.client(), shop.someone(Role::Admin), shop.shopper(), french(&shop));
    let cart = shop.cart_with(&ada, shop.product("10.00").await, 1).await;
    let accept = |version| carts.checkout(&ada, cart.id, CheckoutCart { terms_version: Some(version), ..checkout() });
    let terms = |markdown: &str, expected_version| SavePage {
        title: "Terms".into(),
        kind: PageKind::Terms,
        markdown: markdown.into(),
        published: true,
        expected_version,
    };
    let original = carts.save_page(&admin, "terms", terms("Old", None)).await.expect("saved");
    translate(&shop, "page:terms", "name", "CGV").await;
    translate(&shop, "page:terms", "description", "Vieux").await;
    let old = carts.get_page(&french, "terms").await.expect("translated");

    carts.save_page(&admin, "terms", terms("New", Some(original.version))).await.expect("saved");
    let outdated = carts.get_page(&french, "terms").await.expect("the original");
    assert_eq!([&old.text, &outdated.title, &outdated.text], ["Vieux", "CGV", "New"]);

    translate(&shop, "page:terms", "description", "Neuf").await;
    for version in [old.version, outdated.version] {
        assert_eq!(refusal(accept(version).await), "terms_changed");
    }
    let current = carts.list_pages(&french).await.expect("listed").items[0].version;
    accept(current).await.expect("begun");
    carts.delete_page(&admin, "terms").await.expect("deleted");
    assert_eq!(carts.get_terms(&ada, current).await.expect("kept").text, "Neuf");
    assert!(carts.content_languages(&ada).await.expect("listed").languages.is_empty());
}

#[tokio::test]
async fn translations_follow_moved_links_and_drafts_that_are_published() {
    let shop = Shop::open().await;
    let (carts, admin, french) = (shop.over_http().await, shop.someone(Role::Admin), french(&shop));
    let item = |title: &str| MenuItem {
        link: Link { title: title.into(), url: "/".into(), ..Link::default() },
        items: Vec::new(),
    };
    let menu = |titles: [&str; 2]| SaveMenu { items: titles.map(item).into(), expected_revision: None };
    carts.save_menu(&admin, MenuHandle::Main, menu(["Sale", "New"])).await.expect("saved");
    translate(&shop, "menu:main", &wording_key("link", "Sale"), "Soldes").await;
    carts.save_menu(&admin, MenuHandle::Main, menu(["New", "Sale"])).await.expect("saved");
    assert_eq!(carts.get_menu(&french, MenuHandle::Main).await.expect("read").items, ["New", "Soldes"].map(item));

    let section = Section { kind: SectionKind::RichText, text: Some("*Tea*".into()), ..Section::default() };
    let draft = SaveSections { sections: vec![section], ..SaveSections::default() };
    carts.save_sections(&admin, draft.clone()).await.expect("saved");
    translate(&shop, "sections", &wording_key("richText", "*Tea*"), "*Thé*<script>x</script>").await;
    carts.save_sections(&admin, SaveSections { publish: true, ..draft }).await.expect("published");
    let shown =
        carts.list_sections(&french, &LayoutQuery::default()).await.expect("read").sections.expect("some").remove(0);
    assert_eq!((shown.html.as_deref(), shown.section.text), (Some("<p><em>Thé</em></p>\n"), None));

    let upload = format!("![Thé](/pictures/{}.png)", "a".repeat(64));
    let changes = vec![TextChange::new("sections", &wording_key("richText", "*Tea*"), &upload)];
    let refused = carts.save_content_translations(&admin, SaveTranslations { language: "fr".into(), changes }).await;
    assert_eq!(refused.expect_err("the upload would be deleted as unused").fields[0].field, "changes[0].text");
}

#[tokio::test]
async fn oversized_html_of_an_earlier_release_is_not_loaded() {
    let shop = Shop::open().await;
    let (carts, admin, home) = (shop.client(), shop.someone(Role::Admin), LayoutQuery::default());
    let section = |text: &str| Section { kind: SectionKind::RichText, text: Some(text.into()), ..Section::default() };
    let sections =
        SaveSections { sections: ["Cups", "Tea"].map(section).into(), publish: true, ..SaveSections::default() };
    carts.save_sections(&admin, sections).await.expect("saved");
    translate(&shop, "sections", &wording_key("richText", "Tea"), "Thé").await;
    let page = SavePage {
        title: "Terms".into(),
        kind: PageKind::Terms,
        markdown: "*1* < 2".into(),
        published: true,
        expected_version: None,
    };
    carts.save_page(&admin, "terms", page).await.expect("saved");
    let inflate = "UPDATE cart.page_versions SET html = repeat('<b>', 400000);
        UPDATE cart.layouts SET draft = replace(draft::text, '<p>Cups', repeat('<b>', 400000))::jsonb;
        UPDATE cart.layouts SET published = draft;
        UPDATE cart.translations SET texts = replace(texts::text, '<p>', repeat('<b>', 400000))::jsonb";
    shop.testbed.owner().await.batch_execute(inflate).await.expect("updated");

    assert_eq!(carts.get_page(&admin, "terms").await.expect("read").html, "<p>1 &lt; 2</p>");
    let shown = carts.list_sections(&french(&shop), &home).await.expect("read").sections.expect("some");
    for sections in [shown, carts.get_layout(&admin, &home).await.expect("read").sections] {
        assert_eq!(Vec::from_iter(sections.into_iter().filter_map(|section| section.html)), ["", "<p>Tea</p>\n"]);
    }
}
