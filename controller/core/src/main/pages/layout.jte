@param String title
@param gg.jte.Content content
@param String css = io.groundwork.controller.report.page.PageAssets.css()
@param String script = io.groundwork.controller.report.page.PageAssets.script()
@param String policy = io.groundwork.controller.report.page.PageAssets.policy(io.groundwork.controller.report.page.PageAssets.script())
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${title}</title>
<style>$unsafe{css}</style>
</head>
<body>
${content}
<script>$unsafe{script}</script>
</body>
</html>
