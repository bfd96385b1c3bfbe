//! Embedded videos. A video is stored as a link with the title `Video`, which the storefront plays on a click. Stored
//! HTML therefore loads nothing from the provider, in any client.

/// Replaces the frames of `youtube.com` and `vimeo.com` with links. The result must still be sanitised.
pub fn link_videos(html: &str) -> String {
    let link = |piece: &str| {
        piece.get(..6).filter(|name| name.eq_ignore_ascii_case("iframe"))?;
        video_link(source_of(piece.split_once('>')?.0)?)
    };
    let mut pieces = html.split('<');
    let mut linked = pieces.next().unwrap_or_default().to_owned();
    // The sanitiser removes the frame itself.
    pieces.for_each(|piece| linked.extend([link(piece).as_deref().unwrap_or_default(), "<", piece]));
    linked
}

/// The `src` attribute of a start tag.
pub fn source_of(tag: &str) -> Option<&str> {
    let is_source = |word: &&str| word.get(..4).is_some_and(|name| name.eq_ignore_ascii_case("src="));
    tag.split_whitespace().find(is_source).map(|word| word[4..].trim_matches(['"', '\'']))
}

/// The link that stands for the video at this URL, if it is of a known provider.
pub fn video_link(url: &str) -> Option<String> {
    let rest = ["https://", "http://", "//"].into_iter().find_map(|scheme| url.strip_prefix(scheme))?;
    let (path, query) = rest.split_once(['?', '#']).unwrap_or((rest, ""));
    let parameter =
        |name: &str| query.split(['&', ';', '#']).find_map(|pair| pair.strip_prefix(name)).filter(|value| is_id(value));
    let youtube = |id: &str| {
        let start = parameter("start=").or(parameter("t=")).map(|time| format!("&amp;t={time}")).unwrap_or_default();
        (is_id(id) && !["videoseries", "live_stream"].contains(&id))
            .then(|| format!("www.youtube.com/watch?v={id}{start}"))
    };
    let segments: Vec<&str> = path.trim_start_matches("www.").split_terminator('/').collect();
    let page = match segments[..] {
        ["youtube.com" | "youtube-nocookie.com", "embed" | "shorts", id] | ["youtu.be", id] => youtube(id)?,
        ["youtube.com", "watch"] => youtube(parameter("v=")?)?,
        ["player.vimeo.com", "video", id] | ["vimeo.com", id] => {
            let unlisted_key = parameter("h=").map(|key| format!("/{key}")).unwrap_or_default();
            format!("vimeo.com/{}{unlisted_key}", id.parse::<u64>().ok()?)
        }
        _ => return None,
    };
    Some(format!("<a href=\"https://{page}\" title=\"Video\">Video</a>"))
}

fn is_id(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte))
}
