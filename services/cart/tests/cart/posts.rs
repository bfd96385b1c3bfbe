//! Blog posts.

use cart_client::posts::{PostFilter, PostsApi, SavePost};
use cart_client::translations::ContentTranslationsApi;
use events::Language;
use service::{Caller, PageQuery, Role};
use translation::{SaveTranslations, TextChange};

use crate::support::{Shop, refusal};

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
}
