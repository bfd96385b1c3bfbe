//! Blog posts.

use cart_client::pages::{PageKind, PagesApi, SavePage};
use cart_client::posts::{PostFilter, PostsApi, SavePost};
use cart_client::storefront::StorefrontApi;
use cart_client::translations::ContentTranslationsApi;
use domain::Language;
use service::{Caller, PageQuery, Role};
use shop_settings::SettingsApi;
use translation::{SaveTranslations, TextChange};

use crate::cart::support::{Shop, refusal};

fn post(blog: &str, slug: &str, year: u32) -> SavePost {
    let published_at = format!("{year}-01-01T00:00:00Z").parse().ok();
    let (blog, slug, title, markdown) = (blog.into(), slug.into(), "Tea".into(), "**Green** tea".into());
    SavePost { blog, slug, title, markdown, published: true, published_at, ..SavePost::default() }
}

#[tokio::test]
async fn shoppers_page_through_the_due_posts_of_one_blog_in_their_language() {
    let shop = Shop::open().await;
    let (posts, admin) = (shop.over_http().await, shop.someone(Role::Admin));
    let draft = SavePost { published: false, ..post("news", "draft", 2022) };
    for input in [post("news", "old", 2020), post("news", "später", 2999), post("recipes", "tea", 2023), draft] {
        posts.save_post(&admin, input).await.expect("saved");
    }
    let tea = posts.save_post(&admin, post("news", "tea", 2021)).await.expect("saved");
    assert_eq!(refusal(posts.save_post(&admin, post("news", "tea", 2021)).await), "page_exists");
    let edit = SavePost { expected_revision: Some(1), published_at: None, ..post("news", "tea", 2021) };
    assert_eq!(posts.save_post(&admin, edit.clone()).await.expect("saved").published_at, tea.published_at);
    assert_eq!(refusal(posts.save_post(&admin, edit.clone()).await), "page_changed");
    let changes = vec![TextChange::new(&format!("post:{}", tea.id), "description", "Thé vert")];
    posts.save_content_translations(&admin, SaveTranslations { language: "fr".into(), changes }).await.expect("saved");

    let french = Caller { language: Language::spoken("fr"), ..shop.anonymous() };
    let news = PostFilter { blog: Some("news".into()), slug: None, with_content: Some(true) };
    let first = posts.list_posts(&french, &news, &PageQuery::first(1)).await.expect("listed");
    assert_eq!([&first.items[0].summary, &first.items[0].markdown], ["Thé vert", ""]);
    let next = PageQuery { cursor: first.next_cursor, ..PageQuery::first(1) };
    let last = posts.list_posts(&french, &news, &next).await.expect("listed");
    assert_eq!((last.items[0].slug.as_str(), last.next_cursor), ("old", None));

    posts.delete_post(&admin, tea.id).await.expect("deleted");
    assert_eq!(refusal(posts.save_post(&admin, edit).await), "page_changed");
    assert_eq!(posts.list_posts(&admin, &news, &PageQuery::default()).await.expect("listed").items.len(), 3);
    Box::pin(only_uploads_in_use_are_kept(&shop)).await;
    Box::pin(only_fonts_in_use_are_kept(&shop)).await;
}

async fn only_fonts_in_use_are_kept(shop: &Shop) {
    let admin = shop.someone(Role::Admin);
    let settings = shop.settings(Default::default()).await;
    // Only a header, which states its length of 48 bytes.
    let font = |last: char| shop_settings::FontFile { content_base64: format!("d09GMk9UVE8AAAAw{last:A>48}") };
    let used = settings.upload_font(&admin, font('A')).await.expect("stored").url;
    let unused = settings.upload_font(&admin, font('B')).await.expect("stored").url;
    let choose = async |url: &str| {
        let changes = serde_json::json!({"theme": {"text_font_url": url}});
        settings.update_shop(&admin, serde_json::from_value(changes).expect("changes")).await
    };
    choose(&used).await.expect("saved");
    let age = "UPDATE cart.fonts SET used_at = now() - interval '2 days'";
    shop.testbed.owner().await.batch_execute(age).await.expect("aged");
    content::release_unused_uploads(&shop.database).await.expect("released");
    let kept = settings.get_font(&admin, &used["/fonts/".len()..]).await.expect("kept");
    assert_eq!(kept.content_base64, font('A').content_base64);
    assert_eq!(choose(&unused).await.expect_err("deleted").code, "validation_failed");
}

/// Each image is named by one hexadecimal digit.
async fn only_uploads_in_use_are_kept(shop: &Shop) {
    let (client, admin) = (shop.client(), shop.someone(Role::Admin));
    let settings = shop.settings(Default::default()).await;
    let url = |name: char| format!("/pictures/{}.png", name.to_string().repeat(64));
    let images = |names: &str| Vec::from_iter(names.chars().map(|name| format!("![]({})", url(name)))).join(" ");
    let kept = async || {
        let urls = settings.read().await.expect("read").page_images;
        String::from_iter("0123456789abcdef".chars().filter(|name| urls.contains(&url(*name))))
    };
    let page = |kind, names, expected_version| SavePage {
        title: "Tea".into(),
        kind,
        markdown: images(names),
        published: true,
        expected_version,
    };

    let missing = Some(crate::cart::support::MISSING_IMAGE.to_owned());
    let hero = serde_json::json!({"sections": [{"kind": "hero", "image_url": missing}]});
    let change = |changes| settings.update_shop(&admin, serde_json::from_value(changes).expect("changes"));
    for (field, refused) in [
        ("logo_url", change(serde_json::json!({"logo_url": missing})).await.err()),
        ("home.image_url", change(serde_json::json!({"home": {"image_url": missing}})).await.err()),
        ("image_url", client.save_post(&admin, SavePost { image_url: missing, ..post("news", "a", 2020) }).await.err()),
        (
            "sections[0].image_url",
            client.save_sections(&admin, serde_json::from_value(hero).expect("a page")).await.err(),
        ),
    ] {
        let refused = format!("{:?}", refused.expect(field));
        assert!(refused.contains(&format!("{field}: no such image")), "{refused}");
    }

    let gone = SavePost { markdown: images("12345"), image_url: Some(url('0')), ..post("news", "gone", 2020) };
    let gone = client.save_post(&admin, gone).await.expect("saved");
    let draft = SavePost { markdown: images("1"), published: false, ..post("news", "other", 2020) };
    let draft = client.save_post(&admin, SavePost { image_url: Some(url('6')), ..draft }).await.expect("saved");
    let translate = |id, text: String| TextChange::new(&format!("post:{id}"), "description", &text);
    let changes = vec![translate(gone.id, images("7")), translate(draft.id, format!("[Photo]({})", url('2')))];
    client.save_content_translations(&admin, SaveTranslations { language: "fr".into(), changes }).await.expect("saved");
    let css = serde_json::json!({"theme": {"custom_css": format!("body {{ background: url({}) }}", url('3'))}});
    settings.update_shop(&admin, serde_json::from_value(css).expect("changes")).await.expect("saved");
    let terms = client.save_page(&admin, "terms", page(PageKind::Terms, "4", None)).await.expect("saved");
    client.save_page(&admin, "terms", page(PageKind::Terms, "8", Some(terms.version))).await.expect("saved");
    let about = client.save_page(&admin, "about", page(PageKind::Other, "9", None)).await.expect("saved");
    assert_eq!(kept().await, "0123456789");

    client.delete_post(&admin, gone.id).await.expect("deleted");
    assert_eq!(kept().await, "1234689");
    client.save_page(&admin, "about", page(PageKind::Other, "a", Some(about.version))).await.expect("saved");
    content::release_unused_uploads(&shop.database).await.expect("released");
    assert_eq!(kept().await, "123468a");
    for slug in ["about", "terms"] {
        client.delete_page(&admin, slug).await.expect("deleted");
    }
    assert_eq!(kept().await, "123468", "orders name the terms");
}
